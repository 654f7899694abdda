using KvMessages.Sampling;
using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// The part of a <see cref="RangeCoordinator"/> that fills its merge, one round of pages at a time, for as long as the
/// keys have the same owners. <see cref="PageWait"/> decides when a round is over.
/// </summary>
internal sealed class PageRounds
{
    private readonly IActorContext _context;
    private readonly RangePlan _plan;
    private readonly RangeMerge _merge;
    private readonly PageOrders _orders;
    private readonly RangeFaults _faults;
    private readonly PageWait _wait;
    private readonly IActorRef[] _targets;

    /// <summary>The open request at each node.</summary>
    private readonly IActorRef?[] _asks;

    private int _round;
    private Key? _after;
    private TimeSpan _began;
    private TimeSpan _until;
    private TimeSpan _silentSince;
    private ICancelable? _deadline;
    private ICancelable? _review;
    private TimeSpan _reviewAt;

    /// <param name="now">The time at which expiry is judged, in milliseconds since the Unix epoch.</param>
    public PageRounds(IActorContext context, RangePlan plan, RangeMerge merge, long now)
    {
        _context = context;
        _plan = plan;
        _merge = merge;
        _faults = new RangeFaults(plan);
        _asks = new IActorRef?[plan.Sources.Length];
        _targets = plan.Request.IsCluster
            ? [.. plan.Sources.Select(peer => peer.Replicas)]
            : [context.ActorOf(RangeReader.Props(plan.Own, keepsSnapshot: true), "reader")];
        var quotas = plan.Request.IsCluster ? plan.Quotas() : null;
        if (quotas is not null && plan.SourceOfValues(quotas) is { } self)
            merge.TakeValuesFrom(self);
        _orders = new PageOrders(plan.Request, merge, quotas, plan.Own.Settings, now);
        _wait = new PageWait(plan.Sources.Length, plan.Grace, _faults.AreEnough);
        foreach (var source in _wait.StartWithout(source => plan.Skips(source, Now)))
            merge.LeaveOut(source);
    }

    /// <summary>True while the round waits for a node.</summary>
    public bool IsOpen => _wait.IsOpen;

    /// <inheritdoc cref="PageWait.Merged"/>
    public int Scanned => _wait.Merged;

    /// <summary>The addresses of the nodes that take no part in the merge.</summary>
    public IEnumerable<string> LeftOut => _wait.LeftOut.Select(source => MemberOf(source).Address);

    /// <summary>Why the range cannot go on; null = it can.</summary>
    public ClientReply? Failure { get; private set; }

    private TimeSpan Now => _context.System.Scheduler.MonotonicClock;

    /// <param name="round">Higher than any before in this coordinator.</param>
    /// <param name="after">All keys up to this one are merged; null = none are.</param>
    public void Begin(int round, Key? after, TimeSpan timeout)
    {
        _round = round;
        _after = after;
        _silentSince = _began = Now;
        _until = _began + timeout;
        _wait.BeginRound(_began);
        for (var source = 0; source < _targets.Length; source++)
        {
            if (_orders.WantsPage(source))
                Ask(source);
        }

        foreach (var source in _wait.Behind)
            Recheck(source, isNew: round == 1);
        _deadline = Schedule(timeout, isDeadline: true);
        ScheduleReview(_began);
    }

    public void Take(ReplicaAnswer answer)
    {
        var source = answer.Replica;
        if (_asks[source] is null)
            return;
        ReportSilence();
        _asks[source] = null;
        if (answer.Reply is not ScannedPage page)
        {
            Fail(source, answer.Fault!);
            Failure = _faults.WhyIncomplete();
        }
        else
        {
            _orders.Add(source, page);
            _plan.Own.Slow.Answered(MemberOf(source).Ordinal, _wait.Overdue(source, Now), Now);
            _wait.Answer(source, Now);
        }

        Review();
    }

    public void Take(Late late)
    {
        ReportSilence();
        _review?.Cancel();
        _review = null;
        if (late.IsDeadline)
        {
            foreach (var source in _wait.Awaited)
                TimeOut(source);
            // No time is left to recall them.
            foreach (var source in _wait.Behind)
                Fail(source, "too slow for an earlier page");
            Failure = _faults.WhyIncomplete();
        }

        Review();
    }

    /// <summary>Gives up the open requests, and the timers.</summary>
    public void Cancel()
    {
        _deadline?.Cancel();
        _review?.Cancel();
        _review = null;
        for (var source = 0; source < _asks.Length; source++)
            StopAsking(source);
    }

    /// <summary>Tells the request's trail which nodes the round has waited for since its last message.</summary>
    private void ReportSilence()
    {
        var (now, unanswered, waits) = (Now, default(ReplicaSet), default(StoreWaits));
        for (var source = 0; source < _asks.Length; source++)
            unanswered = _asks[source] is null ? unanswered : unanswered.With(source);
        waits.AddSilence(now - _silentSince, unanswered);
        _silentSince = now;
        _plan.Request.Trail.Report(key: null, waits, _plan.Sources);
    }

    private void Review()
    {
        if (Failure is not null)
            return;
        var now = Now;
        switch (_wait.Decide(now))
        {
            case PageWait.Step.GoOn:
                foreach (var source in _wait.Awaited)
                    LeaveBehind(source, now);
                Cancel();
                break;
            case PageWait.Step.Recall:
                foreach (var source in _wait.Behind)
                    Recall(source);
                ScheduleReview(now);
                break;
            default:
                ScheduleReview(now);
                break;
        }
    }

    /// <summary>Most answers put the time off, and a timer that fires too early may stay.</summary>
    private void ScheduleReview(TimeSpan now)
    {
        if (_wait.NextDecision(now) is not { } at || (_review is not null && _reviewAt <= at))
            return;
        _review?.Cancel();
        _review = Schedule(at - now, isDeadline: false);
        _reviewAt = at;
    }

    private ICancelable Schedule(TimeSpan delay, bool isDeadline) => _context.System.Scheduler
        .ScheduleTellOnceCancelable(delay, _context.Self, new Late(_round, isDeadline), ActorRefs.NoSender);

    private void Ask(int source)
    {
        _asks[source] = _context.ActorOf(ReplicaAsk.Props(NextPageOf(source)));
        _wait.Ask(source, Now, _plan.AllowanceOf(source, _round, Now));
    }

    private AskArguments NextPageOf(int source)
    {
        var version = _plan.Replication.VersionOf(_plan.Ring);
        var page = _orders.NextOf(source, _after) with { Ring = version, Deadline = _until };
        return new AskArguments(_plan.Sources[source], page, _round, source)
        {
            Ring = _plan.Ring,
            Replication = _plan.Replication,
            Server = _targets[source],
        };
    }

    private void LeaveBehind(int source, TimeSpan now)
    {
        if (!_wait.IsRecalled(source))
            _plan.Own.Slow.GivenUp(MemberOf(source).Ordinal, _wait.Overdue(source, now), now);
        _wait.LeaveBehind(source);
        _merge.LeaveOut(source);
    }

    private void TimeOut(int source)
    {
        // The wait for admission may have left the round so little time that missing it says nothing of the node.
        var overdue = _wait.Overdue(source, Now);
        if (overdue > _plan.Own.Settings.PageTimeout / 2)
            _plan.Own.Slow.TimedOut(MemberOf(source).Ordinal, overdue, Now);
        Recheck(source, isNew: false);
        Fail(source, Deadline.Explain(_plan.Request.Timeout));
    }

    private void Recheck(int source, bool isNew)
    {
        if (_plan.Own.Slow.IsUnresponsive(MemberOf(source).Ordinal))
            _plan.Own.Rechecker.Tell(new Rechecker.Recheck(NextPageOf(source), isNew));
    }

    private void Recall(int source)
    {
        _merge.TakeBack(source);
        Ask(source);
    }

    private void Fail(int source, string reason)
    {
        StopAsking(source);
        _faults.Add(source, reason);
        _wait.Fail(source);
        _merge.LeaveOut(source);
    }

    private void StopAsking(int source)
    {
        if (_asks[source] is { } ask)
            _context.Stop(ask);
        _asks[source] = null;
    }

    private RingMember MemberOf(int source) => _plan.Sources[source].Member;

    /// <summary>Not all nodes have sent their pages of this round.</summary>
    /// <param name="IsDeadline">False: they have merely taken longer than the others.</param>
    internal sealed record Late(int Round, bool IsDeadline);
}
