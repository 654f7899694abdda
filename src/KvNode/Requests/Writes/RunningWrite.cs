using System.Diagnostics.CodeAnalysis;
using KvMessages.Sampling;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>The host of a <see cref="PlainWrite"/>. It chooses the replicas when it is created.</summary>
internal sealed class RunningWrite : RunningRequest, IWriteHost
{
    private readonly Action<UnfinishedWrite> _finishByBallot;
    private Alarm? _alarm;

    /// <summary>The ring from which the replicas were chosen.</summary>
    private HashRing _ring;

    /// <summary>The nodes that get the entry; fewer than requested if the ring has shrunk.</summary>
    private PreferenceList _replicas;

    /// <param name="finishByBallot">Takes over a write that only a ballot can finish.</param>
    public RunningWrite(
        ClientRequest request, IActorRef replyTo, Replication replication, Action<UnfinishedWrite> finishByBallot)
        : base(request, replyTo, replication)
    {
        _finishByBallot = finishByBallot;
        Renew();
    }

    public override bool IsDone => Write.Stage == WriteStage.Done;

    public Quorum Quorum { get; private set; }

    public ulong RingVersion => Replication.VersionOf(_ring);

    public TimeSpan RetryAfter => Replication.Settings.RetryAfter;

    public bool IsMoving => Replication.Ring.Next is not null;

    public bool AsksForVersion
    {
        get
        {
            var up = CountUp();
            // Only a majority knows of every earlier write.
            if (!Quorum.IsMajority || up < Quorum.Ack)
                return false;
            // A restamp may be impossible while a replica is down.
            if (up < Quorum.From)
                return true;
            // A restamp would send a large value to the other nodes again.
            return Quorum.From > 1
                && Request is PutEntity put && put.Value.Length >= Replication.Settings.AskVersionFrom;
        }
    }

    public bool HasQuorum => CountUp() >= Quorum.Ack;

    public bool SuitsBallot =>
        Quorum == Quorum.Majority(Replication.Settings.ReplicasIn(_ring)) && Replication.Ring.AllowsConditions;

    protected override string SpanName => "kv.write";

    protected override Awaiting Awaits => Write.Stage == WriteStage.AwaitingTime ? Awaiting.Other : Awaiting.Replicas;

    protected override IReadOnlyList<IReplicaNode> Replicas => _replicas.Unbounded;

    private PlainWrite Write => field ??= new PlainWrite(this, Replication.WriteClock);

    public override void End()
    {
        base.End();
        _alarm?.Clear();
        Write.End();
    }

    public string NameOf(int replica) => replica < _replicas.Count ? _replicas[replica].Address : "missing replica";

    [MemberNotNull(nameof(_ring))]
    public void Renew()
    {
        _ring = Replication.Ring;
        Quorum = Replication.Settings.QuorumOf(Request, _ring);
        _replicas = _ring.Owners(Request.Key.Partition, Quorum.From);
    }

    public void HintMissed(Entry entry, IReadOnlyList<int> replicas) =>
        WriteHints.ForMissed(Replication, entry, _replicas, replicas, Quorum.From);

    public void HintNewOwners(Entry entry) => WriteHints.ForNewOwners(Replication, entry, _replicas);

    public TimeSpan StartDeadline()
    {
        Coordinator.Schedule(Coordinator.Until, Deadline.Passed);
        return Coordinator.Until;
    }

    public void Probe(TimeSpan until)
    {
        Unanswered = ReplicaSet.First(_replicas.Count);
        Coordinator.Asks.Spawn(VersionProbe.Props(this, until));
    }

    public void SetAlarm(TimeSpan pause) =>
        (_alarm ??= new Alarm(Replication.Time, Coordinator.Self)).Set(pause, Write.OnAlarm);

    public void Ask(int round, int replica, ReplicaRequest request)
    {
        Unanswered = Unanswered.With(replica);
        Coordinator.Asks.Ask(PeerAt(replica), _ring, request, round, replica, Span);
    }

    /// <summary>For the <see cref="VersionProbe"/>, on its thread. The replicas stay the same while it runs.</summary>
    public void AskAll(ReplicaAsks asks, ReadReplica lookup)
    {
        for (var replica = 0; replica < Quorum.From; replica++)
            asks.Ask(PeerAt(replica), _ring, lookup, round: 1, replica, span: null);
    }

    public void Answer(ClientReply reply)
    {
        MarkAnswered();
        ReplyTo.Tell(reply, Coordinator.Self);
    }

    public void FinishByBallot(Version version, bool isTraceable, TimeSpan until)
    {
        MarkAnswered();
        _finishByBallot(new UnfinishedWrite(Request, ReplyTo, version, isTraceable ? _ring : null, until));
    }

    protected override void Begin() => Write.Start();

    protected override bool PassToCore(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                Write.OnAnswer(answer);
                return true;
            case ProbedVersion probed:
                Write.OnProbed(probed.Newest);
                return true;
            case Alarm.Ringing ringing:
                _alarm!.Take(ringing)?.Invoke();
                return true;
            case Deadline:
                Write.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    /// <returns>Null if the ring has no node for this replica.</returns>
    private Peer? PeerAt(int replica) => replica < _replicas.Count ? Replication.Peers[_replicas[replica]] : null;

    private int CountUp()
    {
        var up = 0;
        foreach (var replica in _replicas.AsSpan())
            up += Replication.Peers[replica].State == HealthState.Closed ? 1 : 0;
        return up;
    }
}

/// <summary>A plain write that a ballot may have built on. Only another ballot can tell, and finish it.</summary>
/// <param name="Version">The only version of the write that may still surface.</param>
/// <param name="Ring">The ring in which that was sent; null if it was sent in several.</param>
/// <param name="Until">The request's deadline, by the actor system's monotonic clock.</param>
internal sealed record UnfinishedWrite(
    ClientRequest Request, IActorRef ReplyTo, Version Version, HashRing? Ring, TimeSpan Until);
