using System.Globalization;

namespace KvHistory.Files;

/// <summary>A range as a line of a history file, as <see cref="HistoryFile"/> describes it.</summary>
internal static class RangeLine
{
    private const string Cluster = "cluster";
    private const string Folders = "folders";

    public static string Write(RangeRead range) => string.Create(
        CultureInfo.InvariantCulture,
        $"range {range.Start} {range.End} c{range.Client} n{range.Node} {(range.IsCluster ? Cluster : "own")} "
        + $"{QuotedText.Quote(range.FirstKey)} {(range.EndKey is { } end ? QuotedText.Quote(end) : "-")} "
        + $"{range.Limit?.ToString(CultureInfo.InvariantCulture) ?? "-"} {range.Outcome.ToString().ToLowerInvariant()} "
        + $"{range.Clocks.Earliest} {range.Clocks.Latest} {range.Items.Count}")
        + string.Concat(range.Items.Select(Write))
        + (range.Delimiter is { } delimiter ? $" {Folders} {QuotedText.Quote(delimiter)}" : "");

    // In the order of the words.
    public static RangeRead Read(LineWords words) => new()
    {
        Start = words.NextNumber(),
        End = words.NextNumber(),
        Client = (int)words.NextNumber(after: 'c'),
        Node = (int)words.NextNumber(after: 'n'),
        IsCluster = words.Next() == Cluster,
        FirstKey = words.NextText(),
        EndKey = words.NextOptional(QuotedText.Unquote),
        Limit = words.NextOptional<int?>(word => int.Parse(word, CultureInfo.InvariantCulture)),
        Outcome = words.NextEnum<RangeOutcome>(),
        Clocks = new ClockReadings(words.NextNumber(), words.NextNumber()),
        Items = [.. Enumerable.Range(0, (int)words.NextNumber()).Select(_ => ReadItem(words))],
        Delimiter = words.TrySkip(Folders) ? words.NextText() : null,
    };

    public static string Write(RangeItem item) => string.Create(
        CultureInfo.InvariantCulture,
        $" {QuotedText.Quote(item.Key)} {QuotedText.Quote(item.Value)} {item.Version:x16} "
        + $"{item.ExpiresAt?.ToString(CultureInfo.InvariantCulture) ?? "-"}");

    public static RangeItem ReadItem(LineWords words) => new(
        words.NextText(),
        words.NextText(),
        ulong.Parse(words.Next(), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture),
        words.NextOptional<long?>(word => long.Parse(word, CultureInfo.InvariantCulture)));
}
