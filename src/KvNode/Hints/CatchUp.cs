using Akka.Actor;
using Akka.Event;
using KvMessages.Peer;
using KvNode.Logging;
using KvNode.Peers;
using KvNode.Peers.Health;
using KvNode.Requests;

namespace KvNode.Hints;

/// <summary>
/// A node has started: asks the peers that can be reached for what they keep for it, and waits until each has delivered
/// all of it, or for so long.
/// </summary>
internal sealed class CatchUp : UntypedActor
{
    public const string Name = "catch-up";

    /// <summary>A peer that starts at the same moment may not have heard it the first time.</summary>
    private static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(200);

    private readonly CatchUpPlan _plan;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly List<Peer> _waitingFor;
    private readonly HintsPlease _please;
    private readonly long _beganAt;
    private ICancelable? _tick;
    private ICancelable? _timeout;
    private int _delivered;

    internal CatchUp(CatchUpPlan plan)
    {
        _plan = plan;
        _waitingFor = [.. plan.Peers.Others];
        _please = new HintsPlease(plan.Peers.Self.Member.Address);
        _beganAt = plan.Time.GetTimestamp();
    }

    public static Props Props(CatchUpPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart()
    {
        var scheduler = Context.System.Scheduler;
        _tick = scheduler.ScheduleTellRepeatedlyCancelable(AskEvery, AskEvery, Self, AskAgain.Instance, Self);
        _timeout = scheduler.ScheduleTellOnceCancelable(_plan.Timeout, Self, Deadline.Passed, Self);
        Ask();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case AskAgain:
                Ask();
                break;
            case HintsDelivered delivered:
                if (_waitingFor.RemoveAll(peer => peer.Member.Address == delivered.Node) > 0)
                    _delivered += delivered.Count;
                EndWhenAllHaveDelivered();
                break;
            case Deadline:
                _log.Info(LogTexts.CatchUpTimedOut,
                    string.Join(", ", _waitingFor.Select(peer => peer.Member.Address)));
                End();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        _tick?.Cancel();
        _timeout?.Cancel();
        _plan.Done.TrySetResult();
    }

    private void Ask()
    {
        // They deliver when they are back.
        _waitingFor.RemoveAll(peer => peer.State == HealthState.Open);
        foreach (var peer in _waitingFor)
            _plan.KeeperOf(peer.Member).Tell(_please, Self);
        EndWhenAllHaveDelivered();
    }

    private void EndWhenAllHaveDelivered()
    {
        if (_waitingFor.Count == 0)
            End();
    }

    private void End()
    {
        if (_delivered > 0)
        {
            _log.Info(
                LogTexts.CaughtUp, _delivered, (long)_plan.Time.GetElapsedTime(_beganAt).TotalMilliseconds);
        }

        Context.Stop(Self);
    }

    private sealed record AskAgain : INoSerializationVerificationNeeded
    {
        public static readonly AskAgain Instance = new();
    }
}
