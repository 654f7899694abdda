using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Telemetry;
using KvPlatform.Text;

namespace KvNode.Health;

/// <summary>
/// What is wrong with this node. Only the <see cref="HealthMonitor"/> uses the histories and calls
/// <see cref="Update"/>, <see cref="Reconsider"/> and <see cref="Observe"/>; the rest is for any thread. It outlives
/// that actor, whose restart would otherwise end a fault.
/// </summary>
internal sealed class OwnHealth(NodeStatus status, Replication replication, RepairReadings repairs, LocalReplica store)
{
    /// <summary>In bytes. With less space, a failed commit means a full disk, whatever the threshold.</summary>
    private const long HardlyAnySpace = 16 << 20;

    private readonly CeilingCheck _ceiling = new(replication.Clock, replication.Settings.Deadline);
    private volatile Fault[] _probed = [];
    private volatile Sightings _sightings = Sightings.None;
    private volatile bool _isOutOfSpace;

    public ProbeHistory Commits { get; } = new(replication.Settings.Deadline);

    public ProbeHistory Reads { get; } = new(replication.Settings.Deadline);

    public ProbeHistory Retries { get; } = new(replication.Settings.Deadline);

    /// <summary>What the probes have found.</summary>
    public IReadOnlyList<Fault> Probed => _probed;

    public Sightings Sightings => _sightings;

    public bool IsDiskFull => _isOutOfSpace || store.Space.Reading.Refusal is not null;

    public Fault[] StorageFaults => IsDiskFull
        ? [.. _probed, new Fault(FaultKind.DiskFull, $"{Display.Bytes(store.Space.Reading.Free)} free")]
        : [.. _probed];

    /// <summary>
    /// All faults, as the peers hear of them. What is planned for a joining node is left out here already, since the
    /// peers may still have these flags when it has become a member.
    /// </summary>
    public NodeFaults Flags
    {
        get
        {
            var self = replication.Peers.Self.Member.Address;
            var place = MemberStates.Of(replication.Ring, self);
            return new MemberHealth(self, place, Fault.In(ReadCondition(self))).Faults
                .Aggregate(replication.Peers.Self.Symptoms, (flags, fault) => flags | fault.Kind.Flag);
        }
    }

    public string? WhyNotReady() => Array.Find(_probed, fault => !fault.Kind.LeavesReady)?.Describe("this node");

    /// <summary>Call it once each tick.</summary>
    public void Update()
    {
        _ceiling.OnTick();
        Reconsider();
    }

    /// <summary>Takes in the latest results between two ticks.</summary>
    public void Reconsider()
    {
        _isOutOfSpace = store.Space.Free < HardlyAnySpace && (_isOutOfSpace || Commits.HasJustFailed);
        if (IsDiskFull)
        {
            Commits.Suspend();
            _ceiling.History.Suspend();
        }

        Fault?[] found =
        [
            // At once, or each restart would hide a broken disk for a while.
            Commits.HasOnlyFailed ? new Fault(FaultKind.CannotWrite, Commits.Cause) : null,
            Judge(Commits, FaultKind.CannotWrite, "commit"), Judge(_ceiling.History, FaultKind.CannotWrite, "write"),
            Judge(Reads, FaultKind.CannotRead, "read"),
            Reads.State == StorageState.Well && Retries.State != StorageState.Well
                ? new Fault(FaultKind.FailingReads, Retries.Cause)
                : null,
        ];
        _probed = [.. found.OfType<Fault>().DistinctBy(fault => fault.Kind)];
    }

    /// <summary>Notes when each fault of the ring began. Call it once each tick.</summary>
    /// <param name="now">On a monotonic clock.</param>
    public void Observe(TimeSpan now, IEnumerable<Sighting> symptoms, RingVerdict verdict)
    {
        var peers = replication.Peers;
        var faults =
            from member in verdict.Faulty
            from fault in member.Faults
            select new Sighting(member.Address, fault.Kind.Code, now - AgeOfNew(member.Address, fault.Kind));
        if (verdict.PartitionsWithoutMajority > 0)
            faults = faults.Append(new Sighting(peers.Self.Member.Address, RingVerdict.NoMajority, now));
        _sightings = _sightings.Next([.. symptoms, .. faults]);
    }

    /// <summary>How long a fault has lasted when it is first seen.</summary>
    private TimeSpan AgeOfNew(string node, FaultKind kind)
    {
        if (replication.Peers.FindOther(node) is { } peer)
            return kind == FaultKind.Unreachable ? peer.Silence : TimeSpan.Zero;
        var isProbed = !Commits.HasOnlyFailed && Array.Exists(_probed, fault => fault.Kind == kind);
        return isProbed ? ProbeHistory.TimeToFault : TimeSpan.Zero;
    }

    private NodeCondition ReadCondition(string self)
    {
        var (state, reason) = status.Condition;
        var transfer = repairs.Progress();
        return new NodeCondition(self, state, reason)
        {
            StorageFaults = StorageFaults,
            DamagedRows = store.Damage.Count,
            Stage = transfer?.Stage,
            PartitionsLost = transfer is { PartitionsLost: > 0 and var lost } ? lost : null,
            Restore = repairs.Restore(),
        };
    }

    private Fault? Judge(ProbeHistory history, FaultKind failing, string operation) => history.State switch
    {
        StorageState.Well => null,
        StorageState.Failing => new Fault(
            failing, history.Cause ?? $"a {operation} hung for over {Display.Duration(ProbeHistory.TimeToFault)}"),
        _ => new Fault(
            FaultKind.SlowStorage,
            $"most {operation}s fail or take longer than {Display.Duration(replication.Settings.Deadline)}"
            + (history.Cause is { } cause ? $": {cause}" : "")),
    };
}
