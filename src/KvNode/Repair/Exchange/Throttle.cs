using KvMessages.Repair;
using KvNode.Lifecycle;

namespace KvNode.Repair.Exchange;

/// <summary>Holds a repair to a rate of bytes, and to a share of the time, so that clients come first.</summary>
/// <param name="rate">Bytes a second.</param>
internal sealed class Throttle(long rate, double share, NodeContext node)
{
    /// <summary>The most bytes that a stamp takes on the wire beside its key.</summary>
    private const int StampOverhead = 24;

    /// <summary>Timers are too coarse for shorter pauses, which add up instead.</summary>
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(10);

    private long _since = node.Time.GetTimestamp();
    private TimeSpan _owed;

    public long Rate => rate;

    public static long SizeOf(EntryStamp stamp) => stamp.Key.Utf8.Length + StampOverhead;

    /// <summary>Pauses for the work that was done since the last call.</summary>
    public async Task PayAsync(long bytes)
    {
        var worked = node.Time.GetElapsedTime(_since);
        _owed += TimeSpan.FromSeconds(Math.Max((double)bytes / rate, worked.TotalSeconds / share)) - worked;
        if (_owed >= Shortest)
        {
            await Pause.For(_owed, node);
            // A late timer shortens the next pause, but saves up no burst.
            var late = node.Time.GetElapsedTime(_since) - worked - _owed;
            _owed = late < Shortest ? -late : -Shortest;
        }

        _since = node.Time.GetTimestamp();
    }
}
