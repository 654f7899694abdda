namespace KvNode.Clock;

/// <summary>
/// Decides ring time: a poll of the clocks goes in, and a comparison comes out. The steps are, in order:
/// <list type="number">
/// <item>The <see cref="JumpHold"/> takes recent jumps ahead out of the clocks.</item>
/// <item>The clocks vote, in a <see cref="ClockComparison"/>.</item>
/// <item>The <see cref="Holdover"/> carries the time on while no majority agrees.</item>
/// <item>The <see cref="TimeFloor"/> carries it on when a majority has stepped back.</item>
/// <item>The <see cref="StepCheck"/> tells whether a pause may have outdated the readings.</item>
/// <item>The local wall clock is judged against the others.</item>
/// </list>
/// Times are offsets from this node's monotonic clock, in milliseconds.
/// </summary>
/// <param name="restored">A time that the ring had reached in the previous run, going by the saved ceiling.</param>
/// <param name="saved">What the previous run has saved of <see cref="Saved"/>.</param>
internal sealed class TimeKeeper(long maxDrift, long restored, ReachedTime? saved)
{
    private readonly JumpHold _hold = new(maxDrift);
    private readonly Holdover _holdover = new(restored);
    private readonly TimeFloor _floor = new(maxDrift);
    private readonly StepCheck _step = new();
    private ClockVerdict _verdict = ClockVerdict.Agrees;

    /// <summary>Ring time at the last poll; null until a majority has agreed in this run.</summary>
    private long? _agreed;

    /// <summary>The local wall clock at the last poll.</summary>
    private long? _own;

    /// <summary>When a poll last found that the wall clock had stepped far, by the monotonic clock.</summary>
    private long _steppedAt;

    /// <summary>What the next run must know; null before the first poll.</summary>
    public ReachedTime? Saved { get; private set; }

    /// <inheritdoc cref="JumpHold.Counted"/>
    public long? Counted => _hold.Counted;

    /// <inheritdoc cref="TimeFloor.Offset"/>
    public long? Floor => _floor.Offset;

    /// <inheritdoc cref="StepCheck.NoticedAt"/>
    public long? UncheckedSince => _step.NoticedAt;

    /// <summary>The ring time to tell peers; null = this node knows none yet.</summary>
    public long? Told => Floor > _holdover.ReachedOffset ? Floor : _holdover.ReachedOffset;

    /// <summary>Whether a majority of clocks has agreed in this run.</summary>
    public bool WasAgreed => _agreed is not null;

    /// <param name="lastVersion">The time of the node's last version, in milliseconds since the Unix epoch.</param>
    public ClockComparison Apply(ClockPoll poll, long lastVersion)
    {
        Recall(poll, lastVersion);
        var counted = _hold.Apply(poll, LatestReached(poll));
        var vote = Compare(counted);
        var byClocks = _holdover.Apply(vote, counted.Members, counted.Own, counted.Peers);
        var result = _floor.Apply(byClocks, counted);

        var time = result.AtLeast.With(counted.Own);
        if (_holdover.WasAgreed || poll.Members == 1 || WasAgreed)
        {
            _agreed = time;
            _hold.Arm(counted.Own);
        }

        Saved = new ReachedTime(poll.Ring, _floor.ReachedUnixMs) { Hold = _hold.Saved };
        var walls = Compare(poll with { Peers = [.. poll.Peers.Select(peer => peer.Unheld())] });
        var lead = time - Math.Max(walls.AtLeast.With(poll.Own), byClocks.AtLeast.With(counted.Own));
        _step.Apply(poll);
        result = result with
        {
            Lead = lead,
            // What an older node writes by the held time would expire at once by the other.
            Unheld = poll.Peers.All(peer => peer.FollowsJumps) ? walls.Unheld : walls.Unheld.NotAfter(time),
            LatestPossible = new[] { result.LatestPossible, SharedByMinority(walls, poll) }.Max(),
            Own = poll.Own,
            LapsesAt = poll.LapsesAt,
            AwaitsStepCheck = UncheckedSince is not null,
        };
        return Judge(result, walls, poll);
    }

    /// <summary>
    /// The time that this wall clock and a peer's both show, while no majority is heard. The two nodes may have been
    /// paused together, so that neither knows ring time.
    /// </summary>
    private static long? SharedByMinority(ClockComparison walls, ClockPoll poll) => walls.Confirmed is null
        ? poll.Heard.Max(peer => (long?)Math.Min(peer.Wall.Lowest, poll.Own))
        : null;

    private ClockComparison Compare(ClockPoll poll) =>
        ClockComparison.Of(poll.Members, poll.Own, poll.Peers, maxDrift, poll.IsAnswered);

    /// <summary>Takes in what the node knows from before this poll.</summary>
    private void Recall(ClockPoll poll, long lastVersion)
    {
        var isOnlyMember = poll is { Members: 1, HasVote: true };
        if (Saved is null && saved is not null)
        {
            if (saved.Ring == poll.Ring || isOnlyMember)
                _floor.Reach(saved.Time);
            if (saved.Hold is { } hold)
                _hold.Resume(hold, saved.Time, poll);
        }

        // Its own versions are those of a majority, even if no poll has seen the time at which they were made.
        if (isOnlyMember)
            _floor.Reach(lastVersion - maxDrift);
    }

    /// <summary>
    /// The latest time that this node or a peer has from a majority, carried on by a monotonic clock.
    /// </summary>
    private long LatestReached(ClockPoll poll) => poll.Heard
        .Where(peer => !peer.IsGuessing).Select(peer => peer.RingTime?.Lowest)
        .Append(_agreed).Append(_floor.ReachedUnixMs - poll.Steady).Max()!.Value;

    /// <summary>Gives the verdict by the wall clocks as they are, so that a lone jump is reported at once.</summary>
    /// <param name="result">Its verdict is that of the clocks as they count.</param>
    private ClockComparison Judge(ClockComparison result, ClockComparison walls, ClockPoll poll)
    {
        if (Math.Abs(poll.Own - (_own ?? poll.Own)) > maxDrift)
            _steppedAt = poll.Steady;
        _own = poll.Own;

        // A clock that has stayed with the held time is not the wrong one.
        var isLeftBehind = walls is { Verdict: ClockVerdict.OddOneOut, Difference: < 0 }
            && result.Verdict != ClockVerdict.OddOneOut;
        var judged = isLeftBehind ? result : walls;
        // The peers' clocks may have stepped with this one, so readings from before its step cannot outvote it.
        if (_verdict == ClockVerdict.OddOneOut || !poll.Heard.Any(peer => peer.AskedAt < _steppedAt))
            _verdict = judged.Verdict;
        return result with { Verdict = _verdict, Nodes = judged.Nodes, Difference = judged.Difference };
    }
}
