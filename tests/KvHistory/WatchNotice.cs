namespace KvHistory;

/// <summary>
/// An event of a stream, or the answer to a long poll. A client has one watch at a time, and keeps its copy of the
/// keys from one to the next.
/// </summary>
public sealed record WatchNotice : HistoryEntry
{
    public required int Client { get; init; }

    /// <summary>Number of the node that serves the watch.</summary>
    public required int Node { get; init; }

    public required NoticeKind Kind { get; init; }

    /// <summary>The key, or the prefix if the notice concerns a whole stream.</summary>
    public required string Key { get; init; }

    /// <summary>The notice must reflect all that was acknowledged before this time, in ticks of 100 ns.</summary>
    public required long Since { get; init; }

    /// <summary>When the client got it, in ticks of 100 ns.</summary>
    public required long At { get; init; }

    public required ClockReadings Clocks { get; init; }

    /// <summary>The value that was read; null = the key has none, or the notice is no read.</summary>
    public RangeItem? Item { get; init; }

    public override long Time => At;

    public bool IsRead => Kind is NoticeKind.Change or NoticeKind.Polled;

    internal string Text => $"watcher c{Client} n{Node} {Kind.ToString().ToLowerInvariant()} {Key}"
        + (Item is { } item ? $" = {item.Value} version {item.Version:x16}" : IsRead ? " not found" : "");

    public bool Concerns(string key) =>
        IsRead || Kind == NoticeKind.Unchanged ? key == Key : key.StartsWith(Key, StringComparison.Ordinal);

    /// <summary>One line, with times in milliseconds.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{new TimeSpan(Since).TotalMilliseconds:F3}..{new TimeSpan(At).TotalMilliseconds:F3} ms {Text}");
}

public enum NoticeKind
{
    /// <summary>The client starts a new copy.</summary>
    Reset,

    /// <summary>A stream's <c>put</c> or <c>delete</c>.</summary>
    Change,

    /// <summary>The copy of the prefix is complete.</summary>
    Synced,

    /// <summary>A long poll's 200 or 404: the key differs from the copy.</summary>
    Polled,

    /// <summary>A long poll's 304: the key is as in the copy.</summary>
    Unchanged,
}
