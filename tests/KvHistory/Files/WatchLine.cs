namespace KvHistory.Files;

/// <summary>A watcher's notice as a line of a history file, as <see cref="HistoryFile"/> describes it.</summary>
internal static class WatchLine
{
    public static string Write(WatchNotice notice) => string.Create(
        CultureInfo.InvariantCulture,
        $"watch {notice.Since} {notice.At} c{notice.Client} n{notice.Node} {notice.Kind.ToString().ToLowerInvariant()} "
        + $"{QuotedText.Quote(notice.Key)} {notice.Clocks.Earliest} {notice.Clocks.Latest}")
        + (notice.Item is { } item ? $" found{RangeLine.Write(item)}" : "");
}
