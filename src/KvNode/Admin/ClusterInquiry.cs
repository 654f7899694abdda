using Akka.Actor;
using KvMessages.Admin;
using KvNode.Peers;
using KvNode.Peers.Health;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>
/// Asks all nodes of the ring at the same time what they tell of themselves, and gives its parent one
/// <see cref="ClusterReport"/>: when all have answered, or at the deadline.
/// </summary>
internal sealed class ClusterInquiry : UntypedActor
{
    private readonly ReporterPlan _plan;
    private readonly ClusterAnswers _answers;
    private readonly long _began;
    private ICancelable? _deadline;

    internal ClusterInquiry(ReporterPlan plan)
    {
        _plan = plan;
        _answers = new ClusterAnswers(plan.Shared.Ring);
        _began = plan.Shared.Time.GetTimestamp();
    }

    public static Props Props(ClusterInquiryPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart()
    {
        foreach (var member in _answers.Ring.Members)
        {
            if (ReasonNotToAsk(_plan.Shared.Peers[member]) is { } reason)
                _answers.Fail(member.Address, reason);
            else
                _plan.ReporterOf(member).Tell(DescribeNode.Instance, Self);
        }

        _deadline = Context.System.Scheduler.ScheduleTellOnceCancelable(
            _plan.Settings.ReportTimeout, Self, Deadline.Passed, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case NodeReport report:
                _answers.Add(report, SkewOf(report));
                break;
            case Deadline:
                foreach (var member in _answers.Missing)
                    _answers.Fail(member.Address, ReasonOfSilence(_plan.Shared.Peers[member]));
                break;
            default:
                Unhandled(message);
                return;
        }

        if (_answers.Missing.Count > 0)
            return;
        var from = _plan.Shared.Settings.ReplicasIn(_answers.Ring);
        Context.Parent.Tell(_answers.Report(_plan.Shared.Peers.Self.Member.Address, _plan.Shared.Now, from), Self);
        Context.Stop(Self);
    }

    protected override void PostStop() => _deadline?.Cancel();

    /// <summary>No clock is ahead of itself.</summary>
    private double SkewOf(NodeReport report) => report.Address == _plan.Shared.Peers.Self.Member.Address
        ? 0
        : ClusterAnswers.SkewOf(report.Time, _plan.Shared.Now, _plan.Shared.Time.GetElapsedTime(_began));

    /// <summary>
    /// One that is down for being slow still tells of itself. Who is gone would keep all others waiting until the
    /// deadline.
    /// </summary>
    private string? ReasonNotToAsk(Peer peer) => peer.Silence >= _plan.Settings.ReportTimeout
        && peer.Condition is { State: HealthState.Open, Reason: var reason } ? reason : null;

    private string ReasonOfSilence(Peer peer) =>
        peer.Condition.Reason ?? Deadline.Explain(_plan.Settings.ReportTimeout);
}
