namespace KvNode.Watches;

/// <summary>The events that wait for a stream's client, and the size of those that it is still reading.</summary>
/// <param name="capacity">In bytes. The last event may exceed it.</param>
internal sealed class Outbox(int capacity)
{
    /// <summary>Each event counts twice, since the response holds its text.</summary>
    private const long Copies = 2;

    private List<WatchEvent> _events = [];
    private long _waiting;
    private long _sent;

    /// <summary>Whether the client waits for events.</summary>
    public bool IsAsked { get; private set; } = true;

    public bool IsEmpty => _events.Count == 0;

    public bool IsFull => _waiting >= capacity;

    public long Bytes => Copies * (_waiting + _sent);

    /// <summary>How many reads will probably fit, by the size of the latest results.</summary>
    public int Window { get; private set; } = 2;

    /// <summary>The last event that was added, if it was a reset or a sync.</summary>
    public WatchEvent? LastMark { get; private set; }

    /// <summary>What the event adds to <see cref="Bytes"/>.</summary>
    public static long ChargeOf(WatchEvent item) => Copies * SizeOf(item);

    public void Add(WatchEvent item)
    {
        var size = SizeOf(item);
        _events.Add(item);
        _waiting += size;
        LastMark = item is WatchReset or WatchSynced ? item : null;
        if (size > 0)
            Window = Math.Clamp(capacity / size, 1, Window + 1);
    }

    public void Ask() => (IsAsked, _sent) = (true, 0);

    public List<WatchEvent> Take()
    {
        var events = _events;
        _events = [];
        _sent = _waiting;
        _waiting = 0;
        IsAsked = false;
        return events;
    }

    private static int SizeOf(WatchEvent item) => item switch
    {
        WatchPut put => ScannedPage.SizeOf(put.Entry),
        WatchDelete delete => delete.Key.Utf8.Length + ScannedPage.Overhead,
        _ => 0,
    };
}
