using System.Text.RegularExpressions;

namespace KvCommands.Snapshots.Layout;

/// <summary>
/// One file of the changes that follow a snapshot, as far as its name tells. A writer uses each number once, so no file
/// is ever rewritten, and two writers that continue the same file make two branches.
/// </summary>
/// <param name="Number">From 1.</param>
/// <param name="Previous">The writer of the file that this one continues; <see cref="NoWriter"/> for the first.</param>
/// <param name="Writer">Six random hexadecimal digits.</param>
/// <param name="Point">The time of the point at which it ends; null if it ends at none.</param>
internal sealed partial record ChangeFile(int Number, string Previous, string Writer, DateTimeOffset? Point)
{
    public const string NoWriter = "000000";

    /// <summary>In bytes; 0 for a file that was not listed.</summary>
    public long Size { get; private init; }

    public DateTimeOffset WrittenAt { get; private init; }

    public string Name =>
        $"{Number:D8}-{Previous}-{Writer}{(Point is { } time ? $"-{SnapshotNames.Stamp(time)}" : "")}.jsonl.gz";

    /// <summary>Includes a file that is still being written.</summary>
    public static bool IsName(string name) => Pattern().IsMatch(name);

    /// <returns>Null unless it is a file of changes. An empty one counts as missing.</returns>
    public static ChangeFile? Of(StoredFile file)
    {
        if (Pattern().Match(file.Name) is not { Success: true, Groups: var parts })
            return null;
        var number = int.Parse(parts[1].ValueSpan, CultureInfo.InvariantCulture);
        var parsed = new ChangeFile(number, parts[2].Value, parts[3].Value, SnapshotNames.TimeIn(parts[4].Value));
        var isWhole = parsed.Name == file.Name && file.Size > 0;
        return isWhole ? parsed with { Size = file.Size, WrittenAt = file.WrittenAt } : null;
    }

    [GeneratedRegex(@"\A([0-9]{8})-([0-9a-f]{6})-([0-9a-f]{6})(?:-([0-9T.]{19}Z))?\.jsonl\.gz(?:\.partial)?\z")]
    private static partial Regex Pattern();
}
