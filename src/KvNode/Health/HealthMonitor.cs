using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Health;

/// <summary>
/// Probes the node's storage with a commit and a read, and publishes what the <see cref="ProbeHistory"/> makes of the
/// results. It never touches the storage itself, so it goes on while that hangs. Each tick also updates the
/// <see cref="RecentResults"/>.
/// </summary>
/// <param name="remindInterval">Between two log lines about the same finding.</param>
internal sealed class HealthMonitor(
    NodeContext node, Replication replication, LocalReplica store, OwnHealth own, RecentResults results,
    TimeSpan remindInterval) : UntypedActor, IWithTimers
{
    public const string Name = "health";

    private readonly HealthLog _log = new(Context.GetLogger(), node.Time, remindInterval);
    private readonly BackgroundResults _background = new(replication.Peers);
    private IActorRef _reader = ActorRefs.Nobody;
    private bool _mayFailKeys;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        // The probes of a failed predecessor may be lost.
        own.Commits.OnLost();
        own.Reads.OnLost();
        own.Retries.OnLost();
        var index = (DigestIndex)store.State.Index;
        var reader = Props.Create(() => new ReadProber(store.Table, index, store.ReadErrors));
        _reader = Context.ActorOf(reader.WithDispatcher(StorageDispatchers.Blocking), ReadProber.Name);
        Self.Tell(new Tick(), Self);
    }

    protected override SupervisorStrategy SupervisorStrategy() => new TreeStrategy();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Tick:
                OnTick();
                // Not a periodic timer, whose ticks would pile up while the node is starved.
                Timers.StartSingleTimer(nameof(Tick), message, ProbeHistory.Tick);
                break;
            case ProbeResult { IsDamage: true }:
                own.Reads.OnLost();
                own.Reads.Suspend();
                AnnounceFaults();
                break;
            case ProbeResult { Failure: { } failure } result:
                HistoryOf(result.Probe.Kind).OnFailed(failure);
                own.Reconsider();
                AnnounceFaults();
                break;
            case ProbeResult result:
                HistoryOf(result.Probe.Kind).OnSucceeded(node.Time.GetElapsedTime(result.Probe.SentAt));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void OnTick()
    {
        // What is left of a full disk is for deletes, and these must reach the node even if a commit has failed.
        if (!own.IsDiskFull)
            ProbeIfDue(ProbeKind.Commit, store.Journal);
        ProbeIfDue(ProbeKind.Read, _reader);
        if (!store.ReadErrors.AreOver)
            ProbeIfDue(ProbeKind.Retry, _reader);
        else if (own.Retries.OnTick())
            own.Retries.OnSucceeded(TimeSpan.Zero);

        var now = node.Time.GetElapsedTime(0);
        var symptoms = results.OnTick(now, _mayFailKeys);
        own.Update();
        AnnounceFaults();
        var verdict = LocalVerdict.Of(replication);
        _mayFailKeys = verdict.MayFailKeys;
        var background = _background.OnTick(now);
        own.Observe(now, [.. symptoms, .. background], verdict);
        _log.ReportSymptoms(symptoms);
        _log.ReportBackground(background);
        _log.ReportWithdrawal(node.Status.IsWithdrawn);
        _log.ReportStorage(own.Probed, own.IsDiskFull);
        var isMember = replication.Ring.Find(replication.Peers.Self.Member.Address) is not null;
        if (node.Status.HasStarted && !Founding.IsUnderWay(node.Status) && isMember)
            _log.ReportOutage(verdict.Outage);
    }

    private void AnnounceFaults() => replication.Peers.Self.Faults = own.Flags;

    private void ProbeIfDue(ProbeKind kind, IActorRef target)
    {
        if (HistoryOf(kind).OnTick())
            target.Tell(new StorageProbe(kind, Self, node.Time.GetTimestamp()), Self);
    }

    private ProbeHistory HistoryOf(ProbeKind kind) => kind switch
    {
        ProbeKind.Commit => own.Commits,
        ProbeKind.Read => own.Reads,
        _ => own.Retries,
    };

    private sealed record Tick;
}
