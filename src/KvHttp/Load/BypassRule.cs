namespace KvHttp.Load;

/// <summary>
/// Decides which requests need not queue for a full window: those whose replicas answer in time, and in less than half
/// the time of the slowest ones that the window's requests may need. A flood of all replicas leaves no such request.
/// </summary>
internal sealed class BypassRule(HttpSettings settings, TimeSpan overloadWait, bool isWrite)
{
    /// <summary>The fewest replicas that a recent request could do without.</summary>
    private int _spare = int.MaxValue;
    private TimeSpan _forgetAt;

    /// <summary>Notes each request's quorum. If threads race, the next request corrects the result.</summary>
    public void Note(Quorum quorum, TimeSpan now)
    {
        if (quorum.From - quorum.Ack > _spare && now < _forgetAt)
            return;
        _spare = quorum.From - quorum.Ack;
        _forgetAt = now + settings.MaxTimeout;
    }

    /// <summary>The wait below which replicas are prompt now. The margin keeps jitter from counting.</summary>
    public TimeSpan PromptWait()
    {
        var slowest = settings.QuorumWait(key: null, new Quorum(0, _spare), isWrite);
        return TimeSpan.FromTicks(Math.Min(overloadWait.Ticks, (slowest - overloadWait / 8).Ticks / 2));
    }

    public bool Allows(in Target target, TimeSpan promptWait) => promptWait > TimeSpan.Zero
        && (target.Keys is { } keys ? WaitOf(keys, target.Quorum) : WaitOf(target.Key, target.Quorum)) < promptWait;

    private TimeSpan WaitOf(IEnumerable<Key> keys, Quorum quorum) => keys.Max(key => WaitOf(key, quorum));

    private TimeSpan WaitOf(Key? key, Quorum quorum) => settings.QuorumWait(key, quorum, isWrite);
}
