namespace KvNode.Requests;

/// <summary>
/// So many questions a second; those of one second can be asked at once, when none were asked before. Safe to use from
/// all threads.
/// </summary>
internal sealed class AsksPerSecond(int most, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();

    /// <summary>What was asked so far is paid for at this moment, counted from the beginning.</summary>
    private long _paidAt;

    public bool TryAsk(int questions)
    {
        if (most == 0)
            return false;
        var now = time.GetElapsedTime(_began).Ticks;
        while (true)
        {
            var paidAt = Interlocked.Read(ref _paidAt);
            var next = Math.Max(paidAt, now) + (questions * TimeSpan.TicksPerSecond / most);
            // More than there are in a second are asked when none is owed.
            if (next > now + TimeSpan.TicksPerSecond && paidAt > now)
                return false;
            if (Interlocked.CompareExchange(ref _paidAt, next, paidAt) == paidAt)
                return true;
        }
    }
}
