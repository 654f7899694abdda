namespace KvNode.Ranges;

/// <summary>
/// How long each member has kept this node's ranges waiting since its last timely page. That tells a sick member from
/// one that is briefly late. It outlives a range, since each page of a listing is a range of its own. Members are
/// given by ordinal, and times are monotonic. Thread-safe.
/// </summary>
internal sealed class SlowSources
{
    /// <summary>A member that has recovered is left out for at most this long.</summary>
    private static readonly TimeSpan LongestSkip = TimeSpan.FromSeconds(10);

    /// <summary>Delays that lie further apart are not taken for one fault.</summary>
    private static readonly TimeSpan ForgetAfter = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<int, Delays> _delays = [];
    private readonly HashSet<int> _unresponsive = [];

    /// <summary>The total time by which the member's pages have been overdue.</summary>
    public TimeSpan DelayOf(int member, TimeSpan now) => Find(member, now)?.Total ?? TimeSpan.Zero;

    /// <summary>Whether a range has recently given up on the member.</summary>
    public bool IsSick(int member, TimeSpan now) => now < Find(member, now)?.SickUntil;

    /// <summary>Whether the member has <see cref="TimedOut"/>, and has not answered since.</summary>
    public bool IsUnresponsive(int member)
    {
        lock (_lock)
            return _unresponsive.Contains(member);
    }

    public void ForgetUnresponsive(int member)
    {
        lock (_lock)
            _unresponsive.Remove(member);
    }

    public void ForgetUnresponsive()
    {
        lock (_lock)
            _unresponsive.Clear();
    }

    /// <param name="overdue">Zero if the page was in time.</param>
    public void Answered(int member, TimeSpan overdue, TimeSpan now)
    {
        lock (_lock)
        {
            _unresponsive.Remove(member);
            if (overdue > TimeSpan.Zero)
                _delays[member] = With(member, overdue, now);
            else
                _delays.Remove(member);
        }
    }

    /// <summary>The member is then skipped for as long as its fault has lasted, so a short one is soon over.</summary>
    public void GivenUp(int member, TimeSpan overdue, TimeSpan now)
    {
        lock (_lock)
        {
            var delays = With(member, overdue, now);
            var lasted = now - delays.Began;
            _delays[member] = delays with { SickUntil = now + (lasted < LongestSkip ? lasted : LongestSkip) };
        }
    }

    /// <summary>The member has sent no page within a whole timeout. The caller must have it rechecked.</summary>
    public void TimedOut(int member, TimeSpan overdue, TimeSpan now)
    {
        lock (_lock)
        {
            GivenUp(member, overdue, now);
            _unresponsive.Add(member);
        }
    }

    /// <summary>Time in which several ranges have waited counts once.</summary>
    private Delays With(int member, TimeSpan overdue, TimeSpan now)
    {
        if (Find(member, now) is not { } known)
            return new Delays(Began: now - overdue, CountedUntil: now, Total: overdue);
        var uncounted = now - known.CountedUntil;
        return known with { CountedUntil = now, Total = known.Total + (overdue < uncounted ? overdue : uncounted) };
    }

    private Delays? Find(int member, TimeSpan now)
    {
        var oldest = now - ForgetAfter;
        lock (_lock)
        {
            var known = _delays.GetValueOrDefault(member);
            return known?.CountedUntil > oldest || known?.SickUntil > oldest ? known : null;
        }
    }

    private sealed record Delays(TimeSpan Began, TimeSpan CountedUntil, TimeSpan Total, TimeSpan? SickUntil = null);
}
