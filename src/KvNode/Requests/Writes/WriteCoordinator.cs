using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;

namespace KvNode.Requests;

/// <summary>The actor of one PUT or DELETE. It carries messages, and <see cref="PlainWrite"/> decides.</summary>
internal sealed class WriteCoordinator : UntypedActor, IWriteHost
{
    private readonly WritePlan _plan;
    private readonly PlainWrite _write;
    private readonly ReplicaAsks _asks;
    private readonly Activity? _span;
    private RequestTimer? _deadline;
    private ReplyGuard _reply;

    internal WriteCoordinator(WritePlan plan)
    {
        _plan = plan;
        _write = new PlainWrite(plan, plan.Shared.WriteClock, this);
        _asks = new ReplicaAsks(Context, plan.Shared, plan.Request);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.write", ActivityKind.Internal);
    }

    public static Props Props(
        ClientRequest request, IActorRef replyTo, Replication shared, Action<UnfinishedWrite> finishByBallot) =>
        Akka.Actor.Props.CreateBy(new WritePlan(request, replyTo, shared, finishByBallot));

    protected override void PreStart()
    {
        _write.Start();
        StopIfDone();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ProbedVersion probed:
                _write.OnProbed(probed.Newest);
                break;
            case AskArguments again:
                _asks.AskByActor(again);
                break;
            case ReplicaAnswer answer:
                _write.OnAnswer(answer);
                break;
            case Deadline:
                _write.OnDeadline();
                break;
            default:
                Unhandled(message);
                break;
        }

        StopIfDone();
    }

    protected override void PostStop()
    {
        _asks.GiveUp();
        _deadline?.Cancel();
        _span?.Dispose();
        _write.End();
    }

    TimeSpan IWriteHost.StartDeadline()
    {
        var scheduler = Context.System.Scheduler;
        var until = scheduler.MonotonicClock + _plan.Request.Timeout;
        _deadline = new RequestTimer(scheduler, _plan.Request.Timeout, Self, Deadline.Passed);
        return until;
    }

    void IWriteHost.Probe(TimeSpan until) => _asks.Spawn(VersionProbe.Props(_plan, until));

    void IWriteHost.Ask(int round, int replica, ReplicaRequest request) =>
        _plan.Ask(_asks, request, round, replica, _span);

    void IWriteHost.Answer(ClientReply reply)
    {
        _reply.MarkAnswered();
        _plan.ReplyTo.Tell(reply, Self);
    }

    void IWriteHost.FinishByBallot(Version version, bool isTraceable, TimeSpan until)
    {
        _reply.MarkAnswered();
        _plan.FinishByBallot(version, isTraceable, until);
    }

    private void StopIfDone()
    {
        if (_write.Stage == WriteStage.Done)
            Context.Stop(Self);
    }
}
