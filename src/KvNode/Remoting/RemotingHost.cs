using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Remoting.Sockets;
using KvNode.Settings;

namespace KvNode.Remoting;

/// <summary>What a node's actor systems need to talk to those of other nodes.</summary>
internal static class RemotingHost
{
    private const string TransportClass = "akka.remote.dot-netty.tcp.transport-class";
    private const string EnableSsl = "akka.remote.dot-netty.tcp.enable-ssl";

    /// <summary>For the answer of a peer that has much to do, when a mistake could not be made good.</summary>
    private static readonly TimeSpan TakeoverPatience = TimeSpan.FromSeconds(5);

    /// <param name="akka">The configuration of the system that is to be made.</param>
    /// <exception cref="ConfigurationException">The certificate cannot be used.</exception>
    public static ActorSystemSetup SetupOf(Config akka)
    {
        var tls = PeerTls.Of(akka);
        // Akka.NET's own is for certificates that it alone finds.
        if (akka.GetString(TransportClass, "").Length == 0 && (tls is not null || !akka.GetBoolean(EnableSsl, false)))
        {
            akka = ConfigurationFactory.ParseString($"{TransportClass} = \"{SocketTransport.ClassName}\"")
                .WithFallback(akka);
        }

        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(akka));
        return tls is null ? setup : setup.And(tls.Setup);
    }

    /// <summary>
    /// To be called before the data of the former release is taken over, for there is no way back. Peers that are down
    /// hold it up for seconds at most.
    /// </summary>
    /// <exception cref="IOException">A peer runs the former release.</exception>
    public static async Task RefuseFormerPeersAsync(ActorSystem system, PeerTable peers, TimeProvider time)
    {
        var isFormer = LookForFormer(system, TakeoverPatience, time);
        await Task.WhenAll(peers.Others.Select(async peer =>
        {
            if (await isFormer(peer.Member.Address))
            {
                throw new IOException(
                    $"{peer.Member.Address} still runs the former release, which does not understand this one: stop "
                    + "all nodes, then start them. The data of this node is as it was");
            }
        }));
    }

    /// <summary>Takes note from now on of peers that may run a former release.</summary>
    /// <returns>
    /// Looks at them, and goes on doing so. Done after the first look: no node is ready for a moment which cannot work
    /// with its peers.
    /// </returns>
    public static Func<Task> WatchReleases(
        ActorSystem system, PeerTable peers, NodeSettings settings, NodeStatus status, TimeProvider time)
    {
        var firstLook = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var pause = settings.Peers.SilentAfter;
        var plan = new ReleaseWatchPlan
        {
            Peers = peers,
            Interval = pause,
            IsFormer = LookForFormer(system, pause, time),
            Found = found =>
            {
                status.Set("release", found is [var peer, ..]
                    ? new Obstacle($"{peer} runs a former release, which does not understand this one")
                    : null);
                firstLook.TrySetResult();
            },
        };
        var watch = system.ActorOf(Props.Create(() => new ReleaseWatch(plan)), ReleaseWatch.Name);
        return () =>
        {
            watch.Tell(ReleaseWatch.Look.Instance);
            return firstLook.Task;
        };
    }

    /// <summary>From the first packet to the end of the handshake.</summary>
    public static TimeSpan LongestDial(ActorSystem system) =>
        system.Settings.Config.GetTimeSpan("akka.remote.dot-netty.tcp.connection-timeout");

    /// <summary>
    /// Closes the connections with the node of this actor. A quarantine without the other system's number is no more
    /// than that.
    /// </summary>
    public static void Disconnect(ActorSystem system, IActorRef remote)
    {
        var remoting = (IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider;
        remoting.Quarantine(remote.Path.Address, uid: null);
    }

    /// <summary>The former release knew real sockets only: behind another transport there is none.</summary>
    private static Func<string, Task<bool>> LookForFormer(ActorSystem system, TimeSpan patience, TimeProvider time)
    {
        var config = system.Settings.Config;
        var transport = config.GetString(TransportClass);
        return transport == SocketTransport.ClassName || transport.StartsWith("Akka.Remote.", StringComparison.Ordinal)
            ? new FormerRelease(PeerTls.Of(config), patience, time).RunsAtAsync
            : static _ => Task.FromResult(false);
    }
}
