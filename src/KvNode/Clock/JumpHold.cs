namespace KvNode.Clock;

/// <summary>
/// Keeps a jump of a wall clock ahead of its monotonic clock out of versions, the floor and the sweep, until the jump
/// has lasted. None of those can come back. Each node holds its own clock, and votes with the held time, so they follow
/// once the jump has lasted on a majority. Times are offsets from the monotonic clock, in milliseconds.
/// </summary>
internal sealed class JumpHold(long maxDrift)
{
    /// <summary>
    /// How long a jump must last, in milliseconds. An NTP client polls every 64 s after a step, so it has several tries
    /// to undo a wrong one.
    /// </summary>
    public const long Duration = 5 * 60_000;

    /// <summary>Where the wall clock has jumped to, and when the hold ends by the monotonic clock.</summary>
    private (long To, long Until)? _jump;

    /// <summary>
    /// What the local clock counted as at the last poll. Null while nothing shows that it was ever right: a jump may
    /// then be its correction, and is not held.
    /// </summary>
    public long? Counted { get; private set; }

    /// <summary>What the next run needs to go on with the hold; null = there is none.</summary>
    public SavedHold? Saved =>
        (_jump, Counted) is (var (to, until), { } held) ? new SavedHold(to - held, until + to) : null;

    /// <summary>Goes on with a hold of the previous run, unless it is over or the clock has been corrected.</summary>
    /// <param name="reached">The ring's time in that run. Only a corrected clock gives an earlier held time.</param>
    public void Resume(SavedHold saved, long reached, ClockPoll poll)
    {
        var wall = poll.Steady + poll.Own;
        var left = saved.EndsAt - wall;
        if (left <= 0 || left > Duration + maxDrift || wall - saved.Jump < reached)
            return;
        Counted = poll.Own - saved.Jump;
        _jump = (poll.Own, poll.Steady + left);
    }

    /// <summary>Holds jumps from now on, since a majority has agreed on the time.</summary>
    public void Arm(long own) => Counted ??= own;

    /// <summary>Returns the poll with each clock as it counts.</summary>
    /// <param name="reached">
    /// The latest time that the ring is known to have reached. A clock that jumps there has only caught up, as on a
    /// resumed VM.
    /// </param>
    public ClockPoll Apply(ClockPoll poll, long reached)
    {
        PeerClock[] peers =
            [.. poll.Peers.Select(peer => peer.Wall.Lowest <= reached + maxDrift ? peer.Unheld() : peer)];
        // A node that has started during a jump cannot see it, but shares it if its clock agrees with a held one.
        Counted ??= peers
            .FirstOrDefault(peer => peer is { IsHeard: true, Jump: > 0 }
                && Math.Abs(peer.Wall.LeastDifference(poll.Own)) <= maxDrift)?.Reading.Lowest;
        if (Counted is { } before)
        {
            _jump = poll.Own > Math.Max(before, reached) + maxDrift ? Lasting(poll) : null;
            Counted = _jump is null ? poll.Own : before;
        }

        return poll with { Own = Counted ?? poll.Own, Peers = peers };
    }

    /// <summary>The jump to hold; null once it has lasted. A further jump starts the wait again.</summary>
    private (long To, long Until)? Lasting(ClockPoll poll)
    {
        if (_jump is not { } jump || poll.Own > jump.To + maxDrift)
            return (poll.Own, poll.Steady + Duration);
        return poll.Steady < jump.Until ? jump : null;
    }
}
