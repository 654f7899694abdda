using System.Diagnostics;

namespace KvNode.Requests;

/// <summary>Carries the messages of a <see cref="PlainRead"/>, alone or in a batch.</summary>
internal sealed class RunningRead : IRunningRequest, IReadHost
{
    private readonly ReadPlan _plan;
    private readonly ICoordinator _coordinator;
    private readonly PlainRead _read;
    private readonly Activity? _span;
    private ReplyGuard _reply;

    public RunningRead(ReadPlan plan, ICoordinator coordinator)
    {
        _plan = plan;
        _coordinator = coordinator;
        _read = new PlainRead(plan, this, coordinator.Until);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.read", ActivityKind.Internal);
    }

    public bool IsDone => _read.IsDone;

    TimeSpan IReadHost.Now => _coordinator.Now;

    public void Start() => _read.Start();

    public bool Receive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                _read.OnAnswer(answer);
                return true;
            case HedgeDue:
                _read.OnHedgeDue();
                return true;
            case AskArguments again:
                _coordinator.Asks.AskByActor(again);
                return true;
            case Deadline:
                _read.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    public void End()
    {
        _coordinator.Asks.GiveUp();
        _span?.Dispose();
    }

    void IReadHost.ScheduleHedge(TimeSpan due) => _coordinator.Schedule(due, new HedgeDue());

    void IReadHost.ScheduleDeadline() => _coordinator.Schedule(_coordinator.Until, Deadline.Passed);

    void IReadHost.Ask(int round, int replica, ReplicaRequest request) =>
        _coordinator.Asks.Ask(_plan.PeerAt(replica), _plan.Ring, request, round, replica, _span);

    void IReadHost.Answer(ClientReply reply)
    {
        _reply.MarkAnswered();
        if (reply is Stored met && !_plan.Request.IsStep)
            Resolve(met);
        else
            _plan.ReplyTo.Tell(_plan.Directed is null ? reply : OutcomeOf(reply), _coordinator.Self);
    }

    /// <summary>The final reply is no older than what this read has heard.</summary>
    private void Resolve(Stored met)
    {
        var replyTo = _plan.ReplyTo;
        var self = _coordinator.Self;
        var heard = _plan.Directed is null ? null : OutcomeOf(met);
        _plan.Replication.Intents.Finish(
            _plan.Request, met, _coordinator.Until,
            reply => replyTo.Tell(heard is null ? reply : heard with { Reply = reply }, self));
    }

    private ReadOutcome OutcomeOf(ClientReply reply) => ReadOutcome.Of(
        reply, _read.Newest,
        [.. _plan.Replicas.Where((_, replica) => _read.HasHeard(replica)).Select(peer => peer.Member.Ordinal)]);

    private sealed record HedgeDue;
}
