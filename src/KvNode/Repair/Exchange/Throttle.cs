using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>Holds a repair to a rate of bytes, and to a share of the time, so that clients come first.</summary>
/// <param name="rate">Bytes a second.</param>
internal sealed class Throttle(long rate, double share, TimeProvider time)
{
    /// <summary>The most bytes that a stamp takes on the wire beside its key.</summary>
    private const int StampOverhead = 24;

    /// <summary>Timers are too coarse for shorter pauses, which add up instead.</summary>
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(4);

    private long _since = time.GetTimestamp();
    private TimeSpan _owed;

    public long Rate => rate;

    public static long SizeOf(EntryStamp stamp) => stamp.Key.Utf8.Length + StampOverhead;

    /// <summary>Pauses for the work that was done since the last call.</summary>
    public async Task PayAsync(long bytes)
    {
        var worked = time.GetElapsedTime(_since);
        _owed += TimeSpan.FromSeconds(Math.Max((double)bytes / rate, worked.TotalSeconds / share)) - worked;
        if (_owed >= Shortest)
        {
            await Task.Delay(_owed, time);
            _owed = TimeSpan.Zero;
        }

        _since = time.GetTimestamp();
    }
}
