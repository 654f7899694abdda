using Akka.Actor;
using Akka.Event;
using Akka.Kv.Client;

namespace Akka.Kv.Coordination;

/// <summary>The clients of an actor system's leases. They are closed when it terminates.</summary>
internal sealed class Clients : IExtension
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Connection, KvClient> _clients = [];
    private readonly List<OperationQueue> _queues = [];
    private bool _isClosed;

    private Clients(ActorSystem system)
    {
        Log = new(Logging.GetLogger(system, typeof(AkkaKvLease)));
        // Terminate() waits for this phase, but of the termination callbacks only for the one registered last.
        CoordinatedShutdown.Get(system).AddTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "akka-kv-finish-releases", FinishAsync);
        system.RegisterOnTermination(() => _ = CloseAsync());
    }

    public AkkaLogger Log { get; }

    public static Clients Of(ActorSystem system) => system.WithExtension<Clients, Provider>();

    /// <param name="queue">The lease's operations, which termination waits for.</param>
    /// <exception cref="ArgumentException">The connection's settings are not valid.</exception>
    public KvClient For(Connection connection, OperationQueue queue)
    {
        lock (_lock)
        {
            if (_isClosed)
                throw new InvalidOperationException("A lease cannot be created: its actor system has terminated.");
            if (!_clients.TryGetValue(connection, out var client))
                _clients[connection] = client = connection.Open(Log);
            _queues.Add(queue);
            return client;
        }
    }

    /// <summary>Singletons and shards release as they stop, and do not wait for it.</summary>
    private async Task<Done> FinishAsync()
    {
        Task idle;
        TimeSpan timeout;
        lock (_lock)
        {
            idle = Task.WhenAll(_queues.Select(queue => queue.Idle));
            timeout = _clients.Keys.Select(connection => connection.OperationTimeout).DefaultIfEmpty().Max();
        }

        // What has not ended by then has told its caller so, and its key expires.
        await idle.WaitAsync(timeout, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Done.Instance;
    }

    /// <summary>
    /// What nobody has released is left to expire: the split-brain resolver's lease must outlive its holder, or the
    /// other side could win as well.
    /// </summary>
    private async Task CloseAsync()
    {
        lock (_lock)
            _isClosed = true;
        await FinishAsync().ConfigureAwait(false);
        foreach (var client in _clients.Values)
            client.Dispose();
    }

    private sealed class Provider : ExtensionIdProvider<Clients>
    {
        public override Clients CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
