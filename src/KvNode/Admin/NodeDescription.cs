using KvMessages.Admin;
using KvNode.Access;
using KvNode.Health;
using KvNode.Hints;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Telemetry;

namespace KvNode.Admin;

/// <summary>Builds this node's report from existing counters, without sending any message.</summary>
internal sealed class NodeDescription(
    NodeContext node, Replication replication, RepairReadings repairs, LocalReplica store, OwnHealth health,
    HintCounters? hints, string? zone, Func<long> memory)
{
    public NodeReport Now()
    {
        var status = node.Status;
        var peers = replication.Peers;
        var (state, reason) = status.Condition;
        var wallTime = replication.Now;
        var ringTime = replication.Clock.Expiry.Now;
        var report = new NodeReport
        {
            Address = peers.Self.Member.Address,
            Url = status.Url,
            State = NodeStates.NameOf(state),
            Reason = reason,
            Version = Build.Version,
            StartedAt = status.StartedAt.ToUnixTimeMilliseconds(),
            Time = wallTime,
            RingVersion = replication.Ring.Version.ToString("x16", null),
            RingId = replication.Ring.Id.ToString("x16", null),
            DefaultFrom = replication.Settings.DefaultFrom,
            Zone = zone,
            Storage = Storage(),
            Traffic = status.Traffic.Report(),
            Overload = node.Refusals.Overload(),
            FullWatches = node.Load.Watches?.Full,
            Hints = HintsOf(hints),
            Repairs = Repairs(),
            AntiEntropy = repairs.AntiEntropy(),
            Transfer = repairs.Transfer(),
            Restore = repairs.Restore(),
            Access = NodeAccess.Of(node.System) is { } access
                ? new(access.KeysHash, access.Expires.ToUnixTimeMilliseconds(), access.IsStale)
                : null,
            Peers = [.. peers.Others.Select(PeerOf)],
            Observed = health.Sightings.Report(node.Time.GetElapsedTime(0)),
        };
        return WallTimes.Of(report, ringTime);
    }

    /// <summary>A brief report with the slow requests, which get a quarter of a frame.</summary>
    public NodeReport WithSlow()
    {
        var report = BriefReport.Of(Now(), replication.Ring);
        var self = new SlowNode(report.Address) { CommitMs = (long)node.Commits.Latest.TotalMilliseconds };
        return report with { Slow = node.Slow.Report(self, node.Remoting.MaxFrame / 4) };
    }

    internal static HintReport HintsOf(HintCounters? counters) => counters is null
        ? new HintReport(0, 0, 0, [])
        : new HintReport(
            counters.Stored, counters[HintOutcome.Delivered], counters.Dropped,
            [
                .. counters.Pending.OrderBy(pending => pending.Key, StringComparer.Ordinal).Select(pending =>
                    new PendingHints(pending.Key, pending.Value.Count, pending.Value.Bytes, pending.Value.OldestAt)),
            ]);

    internal static PeerReport PeerOf(Peer peer)
    {
        var (state, reason, open) = peer.Condition;
        return new PeerReport(
            peer.Member.Address, PeerStates.NameOf(state), reason, Milliseconds(peer.Silence),
            Milliseconds(peer.ReadMedian), Milliseconds(peer.ReadPercentile95), open);
    }

    /// <summary>To the microsecond.</summary>
    private static double Milliseconds(TimeSpan time) => Math.Round(time.TotalMilliseconds, 3);

    private StorageReport Storage()
    {
        var state = store.State;
        var size = store.State.Table.Size;
        return new StorageReport(size.Rows, size.Bytes, state.Unflushed, memory(), store.Damage.Count)
        {
            FreeBytes = store.Space.Free,
            Faults = health.StorageFaults is [_, ..] faults
                ? Array.ConvertAll(faults, fault => new StorageFault(fault.Kind.Code, fault.Detail!))
                : null,
        };
    }

    private RepairReport Repairs()
    {
        var extra = replication.Extra;
        return new RepairReport(extra.WriteBacks, extra.Hedges, extra.Comparisons, store.Late.Dropped);
    }
}
