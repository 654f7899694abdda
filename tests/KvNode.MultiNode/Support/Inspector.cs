using Akka.Configuration;
using KvMessages;
using KvMessages.Replica;

namespace KvNode.MultiNode.Support;

/// <summary>Asks single replicas what they hold, from an actor system that is no member of any ring.</summary>
internal sealed class Inspector : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly Config Settings = ConfigurationFactory.ParseString(
        """
        akka.loggers = []
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
        """).WithFallback(ConfigLayers.Reference);

    /// <summary>Every cluster has an inspector, and few tests use it.</summary>
    private readonly Lazy<ActorSystem> _system = new(() => ActorSystem.Create("inspector", Settings));

    /// <summary>What this node's replica has committed; null when it never saw the key.</summary>
    public async Task<Entry?> Read(string node, Key key)
    {
        var answer = await Ask(node, new ReadReplica(key));
        return Assert.IsType<Held>(answer).Entry;
    }

    /// <summary>Leaves a promise just above the entry, like a coordinator that dies after its first step.</summary>
    public async Task AbandonBallot(string node, Entry held)
    {
        var ballot = Version.Of(held.Version.Milliseconds + 1, 0, Version.MaxField);
        Assert.IsType<Promised>(await Ask(node, new PrepareReplica(held.Key, ballot, Version.None)));
    }

    public async ValueTask DisposeAsync()
    {
        if (_system.IsValueCreated)
            await _system.Value.Terminate();
    }

    private Task<ReplicaReply> Ask(string node, ReplicaRequest request)
    {
        // No selection: a node takes those of nobody.
        var replica = ((ExtendedActorSystem)_system.Value).Provider.ResolveActorRef(
            $"akka.tcp://kv@{node}/user/replicas");
        return replica.Ask<ReplicaReply>(request, Patience);
    }
}
