using Akka.Configuration;

namespace KvCoordination.Tests.Support;

/// <summary>The actor systems of one test. They have one name, and a prefix that no other test has.</summary>
internal sealed class ActorSystems : IAsyncDisposable
{
    /// <summary>A lease that expires within a test. Its validity and its margin each survive a stall.</summary>
    public const string Brief = "heartbeat-timeout = 10s, safety-margin = 4s";

    private const string Clustered = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        akka.cluster.singleton { use-lease = akka.coordination.lease.kv, lease-retry-interval = 100ms }
        akka.cluster.sharding { use-lease = akka.coordination.lease.kv, lease-retry-interval = 100ms }
        akka.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 100ms }
        akka.cluster.sharding.retry-interval = 200ms
        akka.coordinated-shutdown.run-by-actor-system-terminate = off

        """;

    private readonly List<ActorSystem> _systems = [];

    public string Prefix { get; } = $"{Guid.NewGuid():N}/";

    public static AkkaKvLease LeaseOf(ActorSystem system, string owner = "owner", string name = "printer") =>
        (AkkaKvLease)LeaseProvider.Get(system).GetLease(name, AkkaKvLease.ConfigPath, owner);

    /// <param name="lease">More settings for the lease's section.</param>
    public ActorSystem Start(IEnumerable<Uri> nodes, string lease = "", string more = "")
    {
        var hocon = $$"""
            akka { loglevel = OFF, stdout-loglevel = OFF }
            {{more}}
            akka.coordination.lease.kv {
              nodes = [{{string.Join(", ", nodes.Select(node => $"\"{node}\""))}}]
              prefix = "{{Prefix}}"
              heartbeat-interval = 200ms
              lease-operation-timeout = 30s
            }
            """;
        return Start(ConfigurationFactory.ParseString($"akka.coordination.lease.kv {{\n{lease}\n}}")
            .WithFallback(hocon).WithFallback(AkkaKvLease.DefaultConfig));
    }

    public ActorSystem Start(Config config)
    {
        _systems.Add(ActorSystem.Create("shop", config));
        return _systems[^1];
    }

    /// <param name="seed">Without one, the member founds a cluster of its own: a side of a split brain.</param>
    public ActorSystem StartCluster(
        IEnumerable<Uri> nodes, string lease = "", string more = "", ActorSystem? seed = null)
    {
        var system = Start(nodes, lease, Clustered + more);
        Akka.Cluster.Cluster.Get(system).Join(Akka.Cluster.Cluster.Get(seed ?? system).SelfAddress);
        return system;
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(_systems.Select(system => system.Terminate()));
}
