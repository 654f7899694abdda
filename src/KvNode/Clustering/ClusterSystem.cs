using Akka.Cluster;
using Akka.Configuration;
using Akka.Remote;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Remoting;
using KvNode.Remoting.Tls;

namespace KvNode.Clustering;

/// <summary>
/// The separate actor system with which a node joins a cluster. A system that has left or was removed can never join
/// again, so this one is replaced while the node's main system goes on serving.
/// </summary>
internal sealed class ClusterSystem
{
    private readonly ActorSystem _system;
    private readonly string _node;

    private ClusterSystem(ActorSystem system, string node)
    {
        _system = system;
        Cluster = Cluster.Get(system);
        _node = node;
    }

    public Cluster Cluster { get; }

    /// <summary>Whether a cluster has taken it in, as far as it knows.</summary>
    public bool IsMember => Cluster.State.Members.Any(member => member.Address == Cluster.SelfAddress);

    public string Address => Cluster.SelfAddress.ToString();

    /// <summary>The shard region of the schedulers, once it runs.</summary>
    public IActorRef? Region { get; set; }

    public bool IsEnding => Cluster.IsTerminated || CoordinatedShutdown.Get(_system).ShutdownReason is not null;

    /// <summary>The member's address in the ring.</summary>
    public static string NodeOf(Member member) => member.Roles.FirstOrDefault() ?? member.Address.ToString();

    /// <summary>Starts the system, with the node's ring address as its cluster role.</summary>
    /// <param name="ended">Called when the system terminates, for whatever reason.</param>
    public static ClusterSystem Start(
        NodeContext node, MembershipSettings settings, Config akka, Action<ClusterSystem> ended)
    {
        var leaveTimeout = $"{(long)settings.LeaveTimeout.TotalMilliseconds}ms";
        var own = ConfigurationFactory.ParseString(
            $$"""
            akka {
              actor.provider = cluster
              cluster { roles = [{{ConfigLayers.Quote(node.Remoting.Address)}}], app-version = "{{Build.Release}}" }
              remote {
                untrusted-mode = off
                retry-gate-closed-for = 1s
                flush-wait-on-shutdown = {{leaveTimeout}}
                # A silent connection is made anew: after a long cut, TCP itself waits as long again.
                transport-failure-detector.acceptable-heartbeat-pause = 10s
              }
              scheduler.tick-duration = 100ms
              remote.dot-netty.tcp {
                {{BindSettings.AkkaPorts(settings.Port, settings.BindPort)}}
              }
              coordinated-shutdown {
                terminate-actor-system = on
                run-by-actor-system-terminate = on
                phases {
                  cluster-sharding-shutdown-region.timeout = {{leaveTimeout}}
                  cluster-leave.timeout = {{leaveTimeout}}
                  cluster-exiting.timeout = {{leaveTimeout}}
                  cluster-exiting-done.timeout = {{leaveTimeout}}
                  cluster-shutdown.timeout = {{leaveTimeout}}
                }
              }
            }
            """);
        var setup = RemotingStartup.SetupOf(own.WithFallback(akka), PeerTls.Of(node.System));
        var system = ActorSystem.Create("kv-cluster", setup);
        LogTarget.Set(system, node.Loggers);
        Supervisor.Of(node.System)?.Cover(system);
        var started = new ClusterSystem(system, node.Remoting.Address);
        system.RegisterOnTermination(() => ended(started));
        return started;
    }

    /// <summary>What this node knows of its cluster, to compare it with what others say.</summary>
    public ClusterChoice Poll()
    {
        var state = Cluster.State;
        var addresses = state.Members.Select(member => member.Address.ToString()).ToHashSet();
        var reached = addresses.Contains(Address) ? state.Members.Except(state.Unreachable).Count : 0;
        return new ClusterChoice(_node, new ClusterRank(reached, state.Leader?.ToString() ?? ""), addresses);
    }

    public void Join(string address) => Cluster.Join(Akka.Actor.Address.Parse(address));

    /// <summary>The subscriber gets quarantines, and members that are lost, found, or change status.</summary>
    public void Subscribe(IActorRef subscriber)
    {
        _system.EventStream.Subscribe(subscriber, typeof(ThisActorSystemQuarantinedEvent));
        Cluster.Subscribe(
            subscriber, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
            typeof(ClusterEvent.IReachabilityEvent), typeof(ClusterEvent.IMemberEvent));
    }

    /// <summary>
    /// Downs the members left behind by crashed runs of this node. Only this node knows they are dead.
    /// </summary>
    public void DownFormerMembers()
    {
        foreach (var member in Cluster.State.Members)
        {
            if (member.HasRole(_node) && member.Address != Cluster.SelfAddress && member.Status != MemberStatus.Down)
                Cluster.Down(member.Address);
        }
    }

    /// <summary>
    /// Leaves the cluster gracefully and terminates. While a member is unreachable the others cannot agree to the
    /// leave, so the system then terminates without waiting.
    /// </summary>
    public void Leave()
    {
        // Stop the region and its sibling, the coordinator: they would wait for a handover that schedulers do not need.
        if (Region is not null)
            _system.ActorSelection($"{Region.Path.ToStringWithoutAddress()}*").Tell(PoisonPill.Instance);
        if (Cluster.State.Unreachable.IsEmpty)
            _system.Terminate();
        else
            Abandon();
    }

    /// <summary>Ends without a word to the cluster.</summary>
    public void Abandon() => CoordinatedShutdown.Get(_system).Run(
        CoordinatedShutdown.ActorSystemTerminateReason.Instance, CoordinatedShutdown.PhaseActorSystemTerminate);
}
