using System.Text.RegularExpressions;

namespace KvCommands.Snapshots.Layout;

/// <summary>The names of a snapshot's folder and files. Nothing with another name is read or deleted.</summary>
internal static partial class SnapshotNames
{
    public const string Manifest = "snapshot.json";

    /// <summary>An empty file that tells a running save that its snapshot is being deleted.</summary>
    public const string Abandoned = "abandoned";

    /// <summary>Marks a file that is still being written.</summary>
    public const string PartialSuffix = ".partial";

    /// <summary>With more digits, a shell would no longer sort the parts.</summary>
    public const int MaxParts = 99_999;

    private const string ChangesSuffix = ".changes";
    private const string StampFormat = "yyyyMMdd'T'HHmmss.fff'Z'";

    /// <summary>Ids sort by time.</summary>
    public static string Id(DateTimeOffset start, int chance) => $"{Stamp(start)}-{chance & 0xFFFFFF:x6}";

    /// <summary>The ring time in an id; the earliest time if that is no date.</summary>
    public static DateTimeOffset StartOf(string id) => TimeIn(id.Split('-')[0]) ?? DateTimeOffset.MinValue;

    /// <summary>A time as it stands in a name.</summary>
    public static string Stamp(DateTimeOffset time) =>
        time.UtcDateTime.ToString(StampFormat, CultureInfo.InvariantCulture);

    /// <returns>Null if it is no <see cref="Stamp"/>.</returns>
    public static DateTimeOffset? TimeIn(string stamp) => DateTimeOffset.TryParseExact(
        stamp, StampFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        ? time
        : null;

    /// <summary>The folder of a snapshot's changes, which lies beside its own.</summary>
    public static string ChangesOf(string id) => id + ChangesSuffix;

    /// <returns>The snapshot whose parts or changes the folder holds; null if it has another name.</returns>
    public static string? IdOf(string folder) =>
        (folder.EndsWith(ChangesSuffix, StringComparison.Ordinal) ? folder[..^ChangesSuffix.Length] : folder) is var id
        && IsId(id)
            ? id
            : null;

    /// <param name="number">From 1.</param>
    public static string Part(int number) => $"{number:D5}.jsonl.gz";

    public static bool IsId(string name) => IdPattern().IsMatch(name);

    public static bool IsFile(string name) => FilePattern().IsMatch(name);

    [GeneratedRegex(@"\A[0-9]{8}T[0-9]{6}\.[0-9]{3}Z-[0-9a-f]{6}\z")]
    private static partial Regex IdPattern();

    [GeneratedRegex(@"\A([0-9]{5}\.jsonl\.gz|snapshot\.json|abandoned)(\.partial)?\z")]
    private static partial Regex FilePattern();
}
