using KvMessages.Repair;
using KvNode.Lifecycle;

namespace KvNode.Repair.Exchange;

/// <summary>Holds a repair to a rate of bytes, and to a share of the time, so that clients come first.</summary>
/// <param name="rate">Bytes a second.</param>
internal sealed class Throttle(long rate, double share, NodeContext node)
{
    /// <summary>The most bytes that a digest takes on the wire beside its key.</summary>
    private const int DigestOverhead = 24;

    /// <summary>Timers are too coarse for shorter pauses, which add up instead.</summary>
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(10);

    private long _since = node.Time.GetTimestamp();
    private TimeSpan _owed;
    private Task _pause = Task.CompletedTask;

    public long Rate => rate;

    /// <summary>Sets the share instead; null = it is fixed.</summary>
    public ClientMonitor? Clients { get; init; }

    public static long SizeOf(EntryStamp digest) => digest.Key.Utf8.Length + DigestOverhead;

    /// <summary>Pauses for the work that was done since the last call. The tasks of one actor may share it.</summary>
    public async Task PayAsync(long bytes)
    {
        while (!_pause.IsCompleted)
            await _pause;
        Clients?.Poll();
        var worked = Lap();
        var allowed = Clients?.Pace.Share ?? share;
        _owed += TimeSpan.FromSeconds(Math.Max((double)bytes / rate, worked.TotalSeconds / allowed)) - worked;
        if (_owed >= Shortest)
            await (_pause = PauseAsync());
    }

    private async Task PauseAsync()
    {
        await Pause.For(_owed, node);
        // A late timer shortens the next pause, but saves up no burst.
        var late = Lap() - _owed;
        _owed = late < Shortest ? -late : -Shortest;
    }

    private TimeSpan Lap()
    {
        (var began, _since) = (_since, node.Time.GetTimestamp());
        return node.Time.GetElapsedTime(began, _since);
    }
}
