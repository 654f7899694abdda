using Akka.Actor;
using Akka.Remote;
using KvHttp;
using KvHttp.Front;
using KvHttp.Reports;
using KvHttp.Traffic;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Admin;
using KvNode.Admin.Commands.Palettes;
using KvNode.Clock;
using KvNode.Hints;
using KvNode.Hosting;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Peers.Links;
using KvNode.Ranges;
using KvNode.Remoting;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Telemetry;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace KvNode;

/// <summary>A running node: puts its parts together and takes them apart again.</summary>
public sealed class NodeHost : IAsyncDisposable
{
    private readonly KvHttpServer? _http;

    private NodeHost(ActorSystem system, IActorRef front, KvHttpServer? http, Replication replication)
    {
        System = system;
        Front = front;
        _http = http;
        Replication = replication;
    }

    /// <summary>Where it listens; empty without a listener.</summary>
    public IReadOnlyList<string> Urls => _http?.Urls ?? [];

    /// <summary>The listener's port, 0 without one.</summary>
    public int HttpPort => _http?.Port ?? 0;

    internal ActorSystem System { get; }

    /// <summary>Takes client requests, whether they come through the listener or not.</summary>
    internal IActorRef Front { get; }

    /// <summary>What its coordinators share.</summary>
    internal Replication Replication { get; }

    /// <summary>Done when the node has ended, for whatever reason.</summary>
    public Task WhenEnded => NodeStop.Of(System).Ended;

    /// <summary>Starts a node; when the task is done it serves.</summary>
    /// <exception cref="IOException">The data folder, a port or the journal is of no use;
    /// the message says which.</exception>
    /// <exception cref="InvalidDataException">The file of the clock is damaged.</exception>
    public static async Task<NodeHost> StartAsync(NodeSettings settings, ILoggerFactory loggers, TimeProvider time)
    {
        var storage = NodeStorage.Open(settings);
        var system = CreateSystem(settings, loggers, storage);
        try
        {
            return await NodeStop.Of(system).GuardAsync(StartPartsAsync(system, settings, storage, loggers, time));
        }
        catch
        {
            await NodeStop.Of(system).AbandonAsync(time);
            throw;
        }
    }

    /// <summary>Refuses new requests, finishes those in flight, flushes, ends.</summary>
    public Task StopAsync() => NodeStop.Of(System).RunAsync(Replication.Time);

    public async ValueTask DisposeAsync() => await StopAsync();

    private static ActorSystem CreateSystem(NodeSettings settings, ILoggerFactory loggers, INodeStorage storage)
    {
        try
        {
            var config = AkkaLayer.For(settings);
            var setup = RemotingHost.SetupOf(config);
            if (JournalSetup.Of(config, settings.Storage.Fsync) is { } journal)
                setup = setup.And(journal);
            var system = ActorSystem.Create("kv", setup);
            _ = NodeStop.Of(system);
            system.RegisterOnTermination(storage.Dispose);
            // The journal's plugin closes its connections, and the driver keeps them open to be used again.
            system.RegisterOnTermination(SqliteConnection.ClearAllPools);
            LogTarget.Set(system, loggers);
            return system;
        }
        catch
        {
            storage.Dispose();
            throw;
        }
    }

    private static async Task<NodeHost> StartPartsAsync(
        ActorSystem system, NodeSettings settings, INodeStorage storage, ILoggerFactory loggers, TimeProvider time)
    {
        system.ActorOf(RemoteConnections.Props(), RemoteConnections.Name);
        var traffic = new TrafficRecorder(time);
        var status = new NodeStatus(time.GetUtcNow(), traffic);
        var (replication, ranges, table) = await StartReplicationAsync(system, settings, storage, time, status);
        var cluster = ClusterHost.Start(
            system, settings, replication.Peers, (member, name) => Resolve(system, member, name), loggers);
        var front = system.ActorOf(HttpFront.Props(
            new HttpFrontSettings(settings.Http.MaxInFlight, settings.Range.MaxOpen, settings.Http.RetryAfter)
            {
                WhyRefused = status.WhyRefused,
            },
            (context, request, replyTo) => StartCoordinator(context, request, replyTo, replication, ranges)),
            "front");
        var parts = new NodeParts
        {
            Front = front,
            Reporter = Resolve(system, replication.Peers.Self.Member, Reporter.Name),
            Health = new Health(status),
            Traffic = traffic,
            Meter = NodeMeter.Of(system).Meter,
        };
        if (settings.Telemetry.OtlpEndpoint is { } collector)
            OtlpExport.Begin(system, collector, settings.Telemetry.TraceShare, replication.Peers.Self);
        var http = settings.Http.Enabled
            ? await HttpHost.StartAsync(settings, replication, parts, loggers)
            : null;
        await PbmHost.StartAsync(
            system, settings, replication, cluster, name => Resolve(system, replication.Peers.Self.Member, name),
            status, table, loggers);
        status.Serve(http is null ? null : HttpHost.UrlOf(http, settings));
        StopInOrder(system, http, status, settings.DrainTimeout);
        HttpHost.StopFront(system, front);
        return new NodeHost(system, front, http, replication);
    }

    private static async Task<(Replication, RangeNode, IEntryTable)> StartReplicationAsync(
        ActorSystem system, NodeSettings settings, INodeStorage storage, TimeProvider time, NodeStatus status)
    {
        var address = $"{settings.Host}:{((ExtendedActorSystem)system).Provider.DefaultAddress.Port}";
        var start = RingStart.Load(storage.OpenRing(), settings.Ring, address, time, system.Log);
        storage.Remember(address);

        var clock = ClockHost.Open(system, settings, storage, start, time);
        var links = new PeerLinks(
            system, address, settings.Replication.Health.MaxBytesInFlight, (node, name) => Resolve(system, node, name));
        var peers = new PeerTable(
            start.Ring, start.Self,
            member => PeerOf(system, member, settings, time, links, member == start.Self ? null : clock));
        var keeper = start.Keep(
            system, settings, peers, time, member => Resolve(system, member, RingKeeper.Name),
            reason => status.Set("ring", reason is null ? null : new Obstacle(reason)));

        if (storage is FolderStorage { Folder.IsFormer: true })
            await RemotingHost.RefuseFormerPeersAsync(system, peers, time);
        var store = await EntryStoreHost.StartAsync(system, storage, settings.Storage, time);
        ClockHost.BeginAbove(store.State.Highest, clock, system);
        store = store with { Guard = new RingGuard(peers, keeper) { IsApart = () => clock.IsApart } };
        var replicas = system.ActorOf(
            Props.Create(() => new Replicas(clock, store, peers.Self.SetReplica)), Replicas.Name);
        links.Serve(question =>
            question is ScanPage ? links.Find(address, PageServer.Name) : peers.Self.ReplicaOf(question.Key.Partition));
        EntryStoreHost.StartUpkeep(system, replicas, store, settings, clock, time);
        FlushOnStop.Register(system, store.Journal, settings.FlushTimeout);

        var hints = HintHost.Start(system, new HintHostPlan(
            settings, storage.OpenHints(), peers, new RingTimeProvider(clock, time),
            member => Resolve(system, member, HintKeeper.Name))
        {
            Timed = clock.Lone.Timed,
        });
        var replication = new Replication(peers, clock, settings.Replication, time) { Hints = hints.Box };
        ClockHost.TimeLoneWrites(system, replicas, store, replication);
        NodeMeter.Of(system).Observe(replication, store, settings.Storage.MemtableSize);
        StartReporter(system, settings, status, replication, store);
        // Peers that know of this node ask it for its part of their ranges.
        var ranges = RangeHost.Start(system, store, settings.Range);
        var lookAtReleases = RemotingHost.WatchReleases(system, peers, settings, status, time);
        await GreetPeersAsync(system, settings, peers, clock, status, time);
        await lookAtReleases();
        await hints.CatchUpAsync();
        return (
            replication, new RangeNode(replication, ranges, member => links.Find(member.Address, PageServer.Name)),
            store.Table);
    }

    private static void StartReporter(
        ActorSystem system, NodeSettings settings, NodeStatus status, Replication replication, LocalReplica store) =>
        system.ActorOf(Reporter.Props(new ReporterPlan
        {
            Status = status,
            Shared = replication,
            Store = store,
            Settings = settings.Admin,
            ReporterOf = member => Resolve(system, member, Reporter.Name),
        }), Reporter.Name);

    /// <param name="clock">Null = this node itself.</param>
    private static Peer PeerOf(
        ActorSystem system, RingMember member, NodeSettings settings, TimeProvider time, PeerLinks links,
        HybridClock? clock) =>
        new(
            member, settings.Replication.Health, time,
            partition => links.Find(member.Address, $"{Replicas.Name}/{Replicas.NameOf(partition)}"))
        {
            Answers = NodeMeter.Of(system).ReplicaAnswers,
            Obstacle = () => clock is null ? null : ClockHost.WhyApart(clock),
        };

    /// <summary>Done when the peers that can be reached know that this node is up.</summary>
    private static async Task GreetPeersAsync(
        ActorSystem system, NodeSettings settings, PeerTable peers, HybridClock clock, NodeStatus status,
        TimeProvider time)
    {
        var settled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        system.ActorOf(PeerMonitor.Props(new PeerMonitorPlan
        {
            Peers = peers,
            Settings = settings.Peers,
            SlowAfter = settings.Replication.SlowAfter,
            // Not a version of the clock: while the disk is full that has none.
            Incarnation = (uint)AddressUidExtension.Uid(system),
            MonitorOf = member => Resolve(system, member, PeerMonitor.Name),
            RedialAfter = RemotingHost.LongestDial(system) + settings.Peers.SilentAfter,
            Disconnect = member => RemotingHost.Disconnect(system, Resolve(system, member, PeerMonitor.Name)),
            Time = time,
            Clock = clock,
            SetClockRefusal =
                reason => status.Set("clock", reason is null ? null : new Obstacle(reason, OnlyWrites: true)),
            Settled = settled,
            EndNode = () => NodeStop.Of(system).RunAsync(time),
        }), PeerMonitor.Name);
        await settled.Task;
    }

    /// <summary>A reference by path alone: it stays good when the actor, or the node, is made anew.</summary>
    private static IActorRef Resolve(ActorSystem system, string node, string path)
    {
        var provider = ((ExtendedActorSystem)system).Provider;
        return provider.ResolveActorRef($"{provider.DefaultAddress.Protocol}://{system.Name}@{node}/user/{path}");
    }

    private static IActorRef Resolve(ActorSystem system, RingMember member, string path) =>
        Resolve(system, member.Address, path);

    private static IActorRef StartCoordinator(
        IActorContext context, ClientRequest request, IActorRef replyTo, Replication replication, RangeNode ranges)
    {
        var actors = RequestActors.Of(context.System);
        return request switch
        {
            GetEntity get => actors.Start(context, ReadCoordinator.Props(get, replyTo, replication)),
            RangeEntities range => context.ActorOf(RangeCoordinator.Props(range, replyTo, ranges)),
            _ => actors.Start(context, WriteCoordinator.Props(request, replyTo, replication)),
        };
    }

    private static void StopInOrder(ActorSystem system, KvHttpServer? http, NodeStatus status, TimeSpan drainTimeout)
    {
        var stop = NodeStop.Of(system);
        stop.Add(StopPhase.Announce, "status", TimeSpan.Zero, () =>
        {
            status.Stop();
            return Task.CompletedTask;
        });
        if (http is not null)
            stop.Add(StopPhase.Drain, "http", drainTimeout, () => http.StopAsync(drainTimeout));
    }

    /// <summary>What the listener says of the node.</summary>
    private sealed class Health(NodeStatus status) : INodeHealth
    {
        /// <summary>A process that answers at all is alive: it ends by itself when its actor system has.</summary>
        public bool Live => true;

        public bool Ready => status.IsReady;

        public string Reason => status.Reason ?? $"the node is {status.State}";
    }
}
