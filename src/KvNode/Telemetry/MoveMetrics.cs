using System.Diagnostics.Metrics;
using KvMessages.Admin;
using KvNode.Peers;
using KvNode.Repair;

namespace KvNode.Telemetry;

/// <summary>This node's place in the ring, and its progress in a move or a refill.</summary>
internal static class MoveMetrics
{
    public static void AddTo(Meter meter, PeerTable peers, RepairReadings repairs)
    {
        var self = peers.Self.Member.Address;
        meter.CreateObservableGauge(
            "kv.ring.moving", () => peers.Ring.IsMoving ? 1 : 0, unit: null, "1 while the ring is moving data.");
        meter.CreateObservableGauge(
            "kv.ring.place", () => Tagged(1, "place", MemberStates.NameOf(MemberStates.Of(peers.Ring, self))),
            unit: null, "Always 1; this node's place in the ring.");
        meter.CreateObservableGauge(
            "kv.transfer.active", () => Stages(repairs.Progress()?.Stage), unit: null,
            "1 while this node is in the labelled stage of a move or refill.");
        Add("kv.transfer.remaining_partitions", now => now.Partitions - now.PartitionsDone, "{partition}",
            "Partitions remaining in the current stage.");
        Add("kv.transfer.remaining", now => now.Bytes - now.BytesDone, "By",
            "Estimated size of the keys and values remaining in the current stage.");
        Add("kv.transfer.time_left", now => (now.TimeLeftMs ?? 0) / 1000.0, "s",
            "Estimated time remaining in the current stage; 0 if unknown.");
        Add("kv.transfer.waiting", now => now.WaitsFor is null ? 0 : 1, unit: null,
            "1 while this node's move or refill is waiting, usually for another node.");
        Add("kv.transfer.lost_partitions", now => now.PartitionsLost ?? 0, "{partition}",
            "Partitions that have lost a majority of their copies; their refill waits for 'pbm kv accept-loss'.");
        meter.CreateObservableGauge(
            "kv.restore.lost_partitions", () => repairs.Restore()?.PartitionsLost ?? 0, "{partition}",
            "Partitions that were restored from too few backups, until 'pbm kv accept-loss'.");

        void Add(string name, Func<TransferReport, double> read, string? unit, string description) =>
            meter.CreateObservableGauge(name, () => repairs.Transfer() is { } now ? read(now) : 0, unit, description);
    }

    private static IEnumerable<Measurement<int>> Stages(TransferStage? now) => Enum.GetValues<TransferStage>()
        .Select(stage => Tagged(stage == now ? 1 : 0, "stage", RepairReadings.NameOf(stage)));

    private static Measurement<int> Tagged(int value, string tag, string text) =>
        new(value, new KeyValuePair<string, object?>(tag, text));
}
