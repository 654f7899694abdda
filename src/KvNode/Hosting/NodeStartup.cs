using Akka.Actor;
using KvHttp.Traffic;
using KvNode.Admin;
using KvNode.Clock;
using KvNode.Hints;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Ranges;
using KvNode.Remoting;
using KvNode.Repair;
using KvNode.Repair.Marks;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Telemetry;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>
/// Starts the parts of a node in order. Each part registers its shutdown steps with <see cref="NodeStop"/>.
/// </summary>
internal static class NodeStartup
{
    public static async Task<NodeHost> StartAsync(
        ActorSystem system, NodeSettings settings, INodeStorage storage, ILoggerFactory loggers, TimeProvider time)
    {
        var traffic = new TrafficRecorder(time);
        var node = new NodeContext(
            system, new AkkaRemoting(system, settings.Host), new NodeStatus(time.GetUtcNow(), traffic),
            TelemetryStartup.CreateMeter(system), time, loggers);
        var admin = new AdminStartup(node, settings.Admin);

        // The ring, the clock and the peers.
        var ring = await LoadRingAsync(node, settings, storage);
        var clock = ClockStartup.Start(
            node, settings.Clock, storage.OpenCeiling(), storage.OpenLone(), ring.Self.Ordinal,
            ring.Ring.Members.Union([ring.Self]).Count());
        var peers = new PeerStartup(node, settings.Replication.Health, ring.Ring, ring.Self, clock);
        var shared = new Replication(peers.Table, clock, settings.Replication, time);
        var ringKeeper = ring.Start(
            node, settings.RingKeeping, settings.Ring, peers.Table, settings.Replication.AskAgainAfter,
            settings.Storage.NewBackoff());

        // The local data.
        var table = await NodeStorage.OpenTableAsync(node, settings.Storage, storage, peers.Table);
        var store = await ReplicaStartup.RecoverAsync(node, settings.Storage, table, storage.SyncJournal);
        var marks = new RepairMarks(storage.OpenMarks(), ring.Ring.Id, ring.Self);
        store = store with { Marks = marks.Of };
        ring.HasData = () => store.State.Highest > Version.None;
        var repair = new RepairStartup(new RepairContext(node, settings.Repair, shared, store.State, marks));
        await repair.AdmitDamageAsync(store, ringKeeper);
        var partitions = ReplicaStartup.Start(node, settings.Storage, store, clock, shared.Lone, settings.FlushTimeout);
        var ranges = RangeStartup.Start(node, settings.Range, store);

        // Work with the other nodes. They ask for entries, hints and reports as soon as they are greeted.
        peers.Serve(ringKeeper, partitions, ranges.Pages, repair.Trees, marks.Refusal);
        var handoff = new HintStartup(node, settings.Hints, shared);
        var hints = handoff.Start(storage.OpenHints(), settings.Http.MaxValueSize);
        shared = shared with { Hints = hints };
        var reporter = admin.StartReporter(shared, store, hints?.Counters);
        await peers.GreetAsync(settings.Peers, settings.Replication.SlowAfter);
        await handoff.CatchUpAsync();
        await repair.StartAsync(ringKeeper, settings.Hints.CatchUpTimeout);
        var cluster = ClusterStartup.Start(
            node, settings.Membership, AkkaLayer.For(settings), peers.Table, repair.KeeperOf);

        // Clients and operators.
        TelemetryStartup.Start(node, settings.Telemetry, shared, store, hints?.Counters, settings.Storage.MemtableSize);
        var http = new HttpStartup(node, settings, shared);
        var front = http.StartFront(ranges.Source);
        var listener = await http.ListenAsync(front, reporter, traffic);
        await admin.StartCommandsAsync(
            settings.Pbm, peers.Table, store.Journal, cluster, new LiveBackup(node, settings, table).Take);
        http.Announce(listener);
        return new NodeHost(system, front, listener, shared);
    }

    private static async Task<RingStartup> LoadRingAsync(NodeContext node, NodeSettings settings, INodeStorage storage)
    {
        var store = storage.OpenRing();
        await RingJoin.RunAsync(node, settings.RingKeeping, store);
        var ring = RingStartup.Load(store, settings.Ring, node.Remoting.Address, node.Time, node.System.Log);
        storage.Remember(node.Remoting.Address);
        return ring;
    }
}
