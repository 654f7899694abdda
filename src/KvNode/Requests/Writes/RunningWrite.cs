using System.Diagnostics;
using KvNode.Lifecycle;

namespace KvNode.Requests;

/// <summary>Carries the messages of a <see cref="PlainWrite"/>, alone or in a batch.</summary>
internal sealed class RunningWrite : IRunningRequest, IWriteHost
{
    private readonly WritePlan _plan;
    private readonly ICoordinator _coordinator;
    private readonly PlainWrite _write;
    private readonly Activity? _span;
    private Alarm? _alarm;
    private ReplyGuard _reply;

    public RunningWrite(WritePlan plan, ICoordinator coordinator)
    {
        _plan = plan;
        _coordinator = coordinator;
        _write = new PlainWrite(plan, plan.Replication.WriteClock, this);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.write", ActivityKind.Internal);
    }

    public bool IsDone => _write.Stage == WriteStage.Done;

    public void Start() => _write.Start();

    public bool Receive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                _write.OnAnswer(answer);
                return true;
            case ProbedVersion probed:
                _write.OnProbed(probed.Newest);
                return true;
            case AskArguments again:
                _coordinator.Asks.AskByActor(again);
                return true;
            case Alarm.Ringing ringing:
                _alarm!.Take(ringing)?.Invoke();
                return true;
            case Deadline:
                _write.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    public void End()
    {
        _coordinator.Asks.GiveUp();
        _alarm?.Clear();
        _span?.Dispose();
        _write.End();
    }

    TimeSpan IWriteHost.StartDeadline()
    {
        _coordinator.Schedule(_coordinator.Until, Deadline.Passed);
        return _coordinator.Until;
    }

    void IWriteHost.Probe(TimeSpan until) => _coordinator.Asks.Spawn(VersionProbe.Props(_plan, until));

    void IWriteHost.SetAlarm(TimeSpan pause) =>
        (_alarm ??= new Alarm(_plan.Replication.Time, _coordinator.Self)).Set(pause, _write.OnAlarm);

    void IWriteHost.Ask(int round, int replica, ReplicaRequest request) =>
        _plan.Ask(_coordinator.Asks, request, round, replica, _span);

    void IWriteHost.Answer(ClientReply reply)
    {
        _reply.MarkAnswered();
        _plan.ReplyTo.Tell(reply, _coordinator.Self);
    }

    void IWriteHost.FinishByBallot(Version version, bool isTraceable, TimeSpan until)
    {
        _reply.MarkAnswered();
        _plan.FinishByBallot(version, isTraceable, until);
    }
}
