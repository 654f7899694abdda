using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;

namespace KvCoordination.Tests;

/// <summary>Akka.Cluster under the lease. Two clusters of one name would each run the actor without it.</summary>
[Collection(nameof(SharedRing))]
public sealed class ClusterTests(SharedRing ring) : IAsyncLifetime
{
    private readonly ActorSystems _systems = new();
    private readonly RingLink _link = new(ring.Urls);
    private readonly Runs _runs = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _link.Heal();
        await _systems.DisposeAsync();
        _link.Dispose();
    }

    [Fact, Needs(Need.Time)]
    public async Task A_singleton_never_runs_twice_though_a_node_is_killed_and_its_holder_is_cut_off()
    {
        await ring.Cluster.StartStopped();
        StartSingleton("east", _systems.StartCluster(_link.Urls, ActorSystems.Brief));
        await _runs.UntilRunningOn("east");
        var west = _systems.StartCluster(ring.Urls, ActorSystems.Brief);
        StartSingleton("west", west);
        var key = (await ring.Client.ListKeysAsync(_systems.Prefix).SingleAsync()).Key;

        await ring.KillNode();
        await Renewals.WaitFor(ring.Client, key, 3);
        _link.Cut();
        await _runs.UntilRunningOn("west");

        // A leaving manager releases a second before it stops its singleton, and east is asking all the while.
        _link.Heal();
        await CoordinatedShutdown.Get(west).Run(CoordinatedShutdown.ClrExitReason.Instance);
        await _runs.UntilRunningOn("east");

        _runs.AssertNeverTwice();
    }

    [Fact]
    public async Task Within_one_cluster_the_singleton_is_handed_over_without_waiting_for_a_retry()
    {
        const string NoRetry = "akka.cluster.singleton.lease-retry-interval = 1h";
        var first = _systems.StartCluster(ring.Urls, more: NoRetry);
        var second = _systems.StartCluster(ring.Urls, more: NoRetry, seed: first);
        StartSingleton("first", first);
        StartSingleton("second", second);
        await _runs.UntilRunningOn("first");
        await Eventually.Holds(
            () => Akka.Cluster.Cluster.Get(second).SelfMember.Status == Akka.Cluster.MemberStatus.Up, "second is up");

        await CoordinatedShutdown.Get(first).Run(CoordinatedShutdown.ClrExitReason.Instance);

        await _runs.UntilRunningOn("second");
        _runs.AssertNeverTwice();
    }

    [Fact]
    public async Task An_entity_never_runs_twice_though_its_shard_is_cut_off()
    {
        var east = await StartRegion("east", _link.Urls);
        Assert.Equal("east", await east.Ask<string>("where?", Eventually.Patience));
        var west = await StartRegion("west", ring.Urls);
        var answer = west.Ask<string>("where?", Eventually.Patience);

        _link.Cut();

        Assert.Equal("west", await answer);
        _runs.AssertNeverTwice();
    }

    [Fact, Needs(Need.Time)]
    public async Task The_split_brain_resolver_takes_the_lease_and_downs_a_crashed_member()
    {
        const string Resolver = """
            akka.cluster.failure-detector { heartbeat-interval = 100ms, acceptable-heartbeat-pause = 4s }
            akka.cluster.unreachable-nodes-reaper-interval = 100ms
            akka.cluster.split-brain-resolver {
              active-strategy = lease-majority
              stable-after = 500ms
              down-all-when-unstable = off
              lease-majority.lease-implementation = akka.coordination.lease.kv
              lease-majority.acquire-lease-delay-for-minority = 0s
            }
            """;
        var first = _systems.StartCluster(ring.Urls, more: Resolver);
        var second = _systems.StartCluster(ring.Urls, more: "akka.cluster.downing-provider-class = \"\"", seed: first);
        var cluster = Akka.Cluster.Cluster.Get(first);
        await Eventually.Holds(
            () => cluster.State.Members.Count(member => member.Status == Akka.Cluster.MemberStatus.Up) == 2,
            "the second member is up");

        await second.Terminate();

        await Eventually.Holds(() => cluster.State.Members.Count == 1, "the second member is removed");
        Assert.True(ActorSystems.LeaseOf(first, cluster.SelfAddress.HostPort(), "shop-akka-sbr").CheckLease());
    }

    private static ulong? TokenOf(IActorContext context, string lease) => ActorSystems.LeaseOf(
        context.System, Akka.Cluster.Cluster.Get(context.System).SelfAddress.HostPort(), lease).FencingToken;

    private void StartSingleton(string side, ActorSystem system)
    {
        var worker = _runs.Of(
            side, context => TokenOf(context, $"{context.System.Name}-singleton-{context.Parent.Path}"));
        var settings = ClusterSingletonManagerSettings.Create(system);
        system.ActorOf(ClusterSingletonManager.Props(worker, Runs.Finish, settings), "billing");
    }

    private Task<IActorRef> StartRegion(string side, IEnumerable<Uri> nodes)
    {
        var system = _systems.StartCluster(nodes, ActorSystems.Brief, "akka.cluster.singleton.use-lease = \"\"");
        return ClusterSharding.Get(system).StartAsync(
            "cart", _runs.Of(side, context => TokenOf(context, "shop-shard-cart-0")),
            ClusterShardingSettings.Create(system), HashCodeMessageExtractor.Create(1, _ => "cart-1"));
    }
}
