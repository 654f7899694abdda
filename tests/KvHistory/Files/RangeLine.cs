namespace KvHistory.Files;

/// <summary>A range as a line of a history file, as <see cref="HistoryFile"/> describes it.</summary>
internal static class RangeLine
{
    public static string Write(RangeRead range) => string.Create(
        CultureInfo.InvariantCulture,
        $"range {range.Start} {range.End} c{range.Client} n{range.Node} {(range.IsCluster ? "cluster" : "own")} "
        + $"{QuotedText.Quote(range.FirstKey)} {(range.EndKey is { } end ? QuotedText.Quote(end) : "-")} "
        + $"{range.Limit?.ToString(CultureInfo.InvariantCulture) ?? "-"} {range.Outcome.ToString().ToLowerInvariant()} "
        + $"{range.Clocks.Earliest} {range.Clocks.Latest} {range.Items.Count}")
        + string.Concat(range.Items.Select(Write))
        + (range.Delimiter is { } delimiter ? $" folders {QuotedText.Quote(delimiter)}" : "");

    public static string Write(RangeItem item) => string.Create(
        CultureInfo.InvariantCulture,
        $" {QuotedText.Quote(item.Key)} {QuotedText.Quote(item.Value)} {item.Version:x16} "
        + $"{item.ExpiresAt?.ToString(CultureInfo.InvariantCulture) ?? "-"}");
}
