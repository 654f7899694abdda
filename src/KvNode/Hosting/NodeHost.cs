using KvHttp;
using KvNode.Access;
using KvNode.Backup;
using KvNode.Hosting;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Remoting;
using KvNode.Requests;
using KvNode.Runtime;
using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Segments;
using KvPlatform.Loops;
using Microsoft.Extensions.Logging;

namespace KvNode;

/// <summary>A running node. <see cref="NodeStartup"/> lists its parts.</summary>
public sealed class NodeHost : IAsyncDisposable
{
    private readonly KvHttpServer? _http;

    internal NodeHost(
        NodeContext node, IActorRef front, Coordinators coordinators, KvHttpServer? http, Replication replication)
    {
        System = node.System;
        Status = node.Status;
        Front = front;
        Coordinators = coordinators;
        _http = http;
        Replication = replication;
        Commits = node.Commits;
        ClientMemory = node.ClientMemory;
    }

    /// <summary>Where it listens; empty without a listener.</summary>
    public IReadOnlyList<string> Urls => _http?.Urls ?? [];

    /// <summary>The listener's port, 0 without one.</summary>
    public int HttpPort => _http?.Port ?? 0;

    /// <summary>0 without a listener, or unless the node is secured.</summary>
    public int HttpsPort => _http?.HttpsPort ?? 0;

    internal ActorSystem System { get; }

    internal NodeStatus Status { get; }

    /// <summary>Takes client requests, whether they come through the listener or not.</summary>
    internal IActorRef Front { get; }

    internal Coordinators Coordinators { get; }

    /// <summary>What its coordinators share.</summary>
    internal Replication Replication { get; }

    internal CommitTimer Commits { get; }

    /// <summary>Whoever asks the <see cref="Front"/> takes the request's lease from it.</summary>
    internal MemoryBudget ClientMemory { get; }

    /// <summary>Done when the node has ended, for whatever reason.</summary>
    /// <remarks>If its files were deleted or replaced, only a new process can start a node in that folder.</remarks>
    public Task WhenEnded => NodeStop.Of(System).Ended;

    /// <summary>The node has ended to join a ring or to leave a quarantine: start it again as before.</summary>
    public bool WantsRestart => NodeStop.Of(System).IsRestart;

    /// <summary>Starts a node; when the task is done it serves.</summary>
    /// <exception cref="IOException">The data folder, a port or the journal is unusable; the message says
    /// which.</exception>
    /// <exception cref="InvalidDataException">The file of the clock is damaged.</exception>
    /// <exception cref="SettingsException">A file of the secure folder is unusable.</exception>
    public static async Task<NodeHost> StartAsync(NodeSettings settings, ILoggerFactory loggers, TimeProvider time) =>
        await StartWithAsync(settings, NodeAccess.Load(settings.Access, settings.Host, time), loggers, time);

    internal static async Task<NodeHost> StartWithAsync(
        NodeSettings settings, NodeAccess? access, ILoggerFactory loggers, TimeProvider time)
    {
        JournalChoice.CheckFolder(settings);
        LoadFolder.DropIfStale(settings.DataFolder, settings.Address);
        var storage = NodeStorage.Open(settings, loggers);
        var system = CreateSystem(settings, loggers, storage, access, time);
        try
        {
            return await NodeStop.Of(system).GuardAsync(
                NodeStartup.StartAsync(system, settings, storage, loggers, time));
        }
        catch
        {
            await NodeStop.Of(system).AbandonAsync(time);
            throw;
        }
    }

    /// <summary>A node that has only its remoting. The caller ends it with its <see cref="NodeStop"/>.</summary>
    internal static NodeContext CreateBare(
        NodeSettings settings, NodeAccess? access, ILoggerFactory loggers, TimeProvider time)
    {
        var config = AkkaLayer.For(settings);
        var setup = RemotingStartup.SetupOf(config, RemotingStartup.TlsOf(config, access, time));
        var system = ActorSystem.Create("kv", setup);
        LogTarget.Set(system, loggers);
        return NodeStartup.ContextOf(system, settings, loggers, time).Node;
    }

    /// <summary>Refuses new requests, finishes those in flight, flushes, ends.</summary>
    public Task StopAsync() => NodeStop.Of(System).RunAsync(Replication.Time);

    public async ValueTask DisposeAsync() => await StopAsync();

    private static ActorSystem CreateSystem(
        NodeSettings settings, ILoggerFactory loggers, INodeStorage storage, NodeAccess? access, TimeProvider time)
    {
        var loops = NodeLoops.None;
        try
        {
            var config = AkkaLayer.For(settings);
            loops = new NodeLoops(
                settings.Loops, config.GetInt("akka.remote.dot-netty.tcp.reader-threads") > 0,
                config.GetTimeSpan("akka.scheduler.tick-duration", TimerWheel.DefaultTick));
            if (AkkaLayer.JournalOfCustomStorage(settings) is { } journal)
                JournalFile.Prepare(journal, settings.Storage.Fsync);
            var files = storage as FolderStorage;
            if (files?.Segments is not null)
                config = SegmentJournal.Choice.WithFallback(config);
            var remoting = RemotingStartup.SetupOf(config, RemotingStartup.TlsOf(config, access, time)).And(loops);
            var setup = files?.Segments is { } segments
                ? remoting.And(new JournalSetup(segments))
                : JournalSetup.AddTo(remoting, config, settings.Storage.Fsync, files?.SchemaLock);
            var system = ActorSystem.Create("kv", access is null ? setup : setup.And(access));
            system.RegisterOnTermination(loops.Dispose);
            system.RegisterOnTermination(storage.Dispose);
            JournalSetup.CloseWith(system);
            LogTarget.Set(system, loggers);
            return system;
        }
        catch
        {
            loops.Dispose();
            storage.Dispose();
            throw;
        }
    }
}
