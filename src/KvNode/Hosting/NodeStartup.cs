using Akka.Actor;
using KvHttp.Traffic;
using KvNode.Access;
using KvNode.Admin;
using KvNode.Ballots;
using KvNode.Clock;
using KvNode.Clustering;
using KvNode.Hints;
using KvNode.History;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Ranges;
using KvNode.Remoting;
using KvNode.Repair;
using KvNode.Repair.Moves;
using KvNode.Repair.Watermarks;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Restore;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.State;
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
        var (node, traffic) = ContextOf(system, settings, loggers, time);
        AccessStartup.Start(node);
        var admin = new AdminStartup(node, settings.Admin);

        // The ring, the clock and the peers.
        var grace = new RingGrace(settings.Repair.Grace);
        var past = new HistoryStartup(node, storage, grace);
        var (ring, opened) = await LoadRingAsync(node, settings, storage, past, grace);
        var (clock, peers, gossiper) = FollowRing(node, settings, storage, ring, grace);

        // The local data.
        var store = opened ?? await NodeStorage.RecoverAsync(node, settings.Storage, storage, past, ring.State);
        var marks = new GcWatermarks(storage.OpenMarks(), ring.Ring.Id, ring.Self);
        var handoff = new HintStartup(node, settings.Hints, peers.Table, clock);
        var shared = ReplicationOf(node, settings, peers.Table, clock, handoff.Buffer, store.State);
        past.NoticeDump(ring);
        await ring.OpenAsync(gossiper, Describe(store.State, grace, time));
        var context = new RepairContext(node, settings.Repair, shared, store.State, marks, ring.Restore);
        var repair = new RepairStartup(context, store.Promises);
        await repair.AdmitDamageAsync(store, gossiper);
        var history = await past.StartAsync(context, gossiper, settings.Peers.HistoryInterval);
        var replicas = ReplicaStartup.Start(
            node, settings.Storage, store, marks.Of, clock, shared.Provisional, settings.FlushTimeout);
        var ranges = RangeStartup.Start(node, settings.Range, store);

        // Work with the other nodes. They ask for entries, hints and reports as soon as they are greeted.
        peers.Serve(gossiper, replicas, ranges.Pages, repair.Trees, store.Journal, history.Witness, history.Refusal);
        handoff.Start(shared, storage.OpenHints());
        var ballots = BallotStartup.Start(node, settings.Ballots, shared, store, gossiper, replicas, marks.IsWhole);
        var reporter = admin.StartReporter(context, store, handoff.Counters);
        await peers.GreetAsync(settings.Peers, settings.Common, settings.Replication.SlowAfter, history.Witness);
        await history.PollAsync();
        await handoff.CatchUpAsync();
        await repair.StartAsync(gossiper, settings.Hints.CatchUpTimeout);
        var cluster = ClusterStartup.Start(
            node, settings.Membership, AkkaLayer.For(settings), peers.Table, repair.SchedulerOf);

        // Clients and operators.
        TelemetryStartup.Start(
            node, settings.Telemetry, context, store, handoff.Counters, settings.Storage.MemtableSize);
        var (http, coordinators) = (new HttpStartup(node, settings, shared), new Coordinators(ballots, ranges.Source));
        var front = http.StartFront(coordinators);
        var listener = await http.ListenAsync(front, reporter, traffic);
        var backup = new LiveBackup(node, settings, store.Table);
        await admin.StartCommandsAsync(settings.Pbm, repair, gossiper, store.Journal, cluster, backup.Take);
        http.Announce(listener);
        return new NodeHost(node, front, coordinators, listener, shared);
    }

    private static (NodeContext Node, TrafficRecorder Traffic) ContextOf(
        ActorSystem system, NodeSettings settings, ILoggerFactory loggers, TimeProvider time)
    {
        var traffic = new TrafficRecorder(time);
        var (remoting, status) = (new AkkaRemoting(system, settings.Host), new NodeStatus(time.GetUtcNow(), traffic));
        var node = new NodeContext(system, remoting, status, TelemetryStartup.CreateMeter(system), time, loggers)
        {
            ClientMemory = new(settings.Memory.InFlight),
            PeerMemory = new(settings.Memory.InFlight),
        };
        return (node, traffic);
    }

    private static Replication ReplicationOf(
        NodeContext node, NodeSettings settings, PeerTable peers, HybridClock clock, IHintSink? hints,
        IEntryState state) =>
        new(peers, clock, settings.Replication, node.Time) { Hints = hints, CachedVersion = state.CachedVersion };

    private static OwnData Describe(IEntryState state, RingGrace grace, TimeProvider time) => new(
        () => state.Highest > Version.None,
        () => ForeignData.Check(state.Table, grace.Shortest, time.GetUtcNow()),
        state.Table.KeepsTags);

    /// <returns>The ring, and the local data if a join had to check it.</returns>
    private static async Task<(RingStartup Ring, LocalReplica? Data)> LoadRingAsync(
        NodeContext node, NodeSettings settings, INodeStorage storage, HistoryStartup past, RingGrace grace)
    {
        var restore = new RingRestore(
            storage.OpenRestore(), NodeAddress.Canonical(node.Remoting.Address), settings.Replication.ConfiguredCopies,
            enlisted: () => node.System.EventStream.Publish(new Mover.Poll()));
        var store = restore.Before(storage.OpenRing());
        past.CheckFolder(RingStartup.Read(store));
        LocalReplica? data = null;
        await RingJoin.RunAsync(node, settings.RingKeeping, store, grace, restore, CheckAsync, OpenAsync);
        var ring = RingStartup.Load(store, restore, settings.Ring, node.Remoting.Address, node.Time, node.System.Log);
        storage.Remember(node.Remoting.Address);
        if (ring.State.Find(ring.Self.Address) is { Status: RingStatus.Joining })
            past.CheckJoin((await OpenAsync(ring.State)).State, ring.State);
        return (ring, data);

        async Task<LocalReplica> OpenAsync(RingState state) =>
            data ??= await NodeStorage.RecoverAsync(node, settings.Storage, storage, past, state);

        async Task CheckAsync(RingState other) =>
            ForeignData.Check((await OpenAsync(other)).State.Table, grace.Shortest, node.Time.GetUtcNow());
    }

    /// <summary>Starts the clock, the table of the peers, and the gossiper that keeps its ring current.</summary>
    private static (HybridClock Clock, PeerStartup Peers, IActorRef Gossiper) FollowRing(
        NodeContext node, NodeSettings settings, INodeStorage storage, RingStartup ring, RingGrace grace)
    {
        var clock = ClockStartup.Start(
            node, settings.Clock, storage.OpenCeiling(), storage.OpenLone(), ring.Self.Ordinal,
            ring.Ring.Members.Union([ring.Self]).Count());
        var peers = new PeerStartup(
            node, settings.Replication.Health, ring.Ring, ring.Self, clock, settings.FormerFrame);
        var requests = new RequestDefaults(settings.Replication.ConfiguredCopies, settings.Replication.AskAgainAfter);
        var gossiper = ring.Start(
            node, settings.RingKeeping, settings.Ring, peers.Table, grace, requests, settings.Storage.NewBackoff());
        return (clock, peers, gossiper);
    }
}
