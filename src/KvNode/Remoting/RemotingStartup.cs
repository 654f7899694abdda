using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using KvNode.Remoting.Sockets;

namespace KvNode.Remoting;

/// <summary>
/// Sets up Akka.Remote for a node's actor systems. Read <see cref="SocketTransport"/> next.
/// </summary>
internal static class RemotingStartup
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
    public static async Task RefuseFormerPeersAsync(ActorSystem system, IEnumerable<string> peers, TimeProvider time)
    {
        var isFormer = LookForFormer(system, TakeoverPatience, time);
        await Task.WhenAll(peers.Select(async peer =>
        {
            if (await isFormer(peer))
            {
                throw new IOException(
                    $"{peer} still runs the former release, which does not understand this one: stop "
                    + "all nodes, then start them. The data of this node is as it was");
            }
        }));
    }

    /// <summary>The former release knew real sockets only: behind another transport there is none.</summary>
    public static Func<string, Task<bool>> LookForFormer(ActorSystem system, TimeSpan patience, TimeProvider time)
    {
        var config = system.Settings.Config;
        var transport = config.GetString(TransportClass);
        return transport == SocketTransport.ClassName || transport.StartsWith("Akka.Remote.", StringComparison.Ordinal)
            ? new FormerRelease(PeerTls.Of(config), patience, time).RunsAtAsync
            : static _ => Task.FromResult(false);
    }
}
