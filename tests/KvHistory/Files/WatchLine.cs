using System.Globalization;

namespace KvHistory.Files;

/// <summary>A watcher's notice as a line of a history file, as <see cref="HistoryFile"/> describes it.</summary>
internal static class WatchLine
{
    public static string Write(WatchNotice notice) => string.Create(
        CultureInfo.InvariantCulture,
        $"watch {notice.Since} {notice.At} c{notice.Client} n{notice.Node} {notice.Kind.ToString().ToLowerInvariant()} "
        + $"{QuotedText.Quote(notice.Key)} {notice.Clocks.Earliest} {notice.Clocks.Latest}")
        + (notice.Item is { } item ? $" found{RangeLine.Write(item)}" : "");

    // In the order of the words.
    public static WatchNotice Read(LineWords words) => new()
    {
        Since = words.NextNumber(),
        At = words.NextNumber(),
        Client = (int)words.NextNumber(after: 'c'),
        Node = (int)words.NextNumber(after: 'n'),
        Kind = words.NextEnum<NoticeKind>(),
        Key = words.NextText(),
        Clocks = new ClockReadings(words.NextNumber(), words.NextNumber()),
        Item = words.TrySkip("found") ? RangeLine.ReadItem(words) : null,
    };
}
