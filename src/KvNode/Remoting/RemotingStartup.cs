using System.Net;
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

    /// <summary>Long enough for a busy peer to answer, since a takeover cannot be undone.</summary>
    private static readonly TimeSpan TakeoverPatience = TimeSpan.FromSeconds(5);

    /// <param name="akka">The configuration of the new actor system.</param>
    /// <exception cref="ConfigurationException">The certificate cannot be used.</exception>
    public static ActorSystemSetup SetupOf(Config akka)
    {
        var tls = PeerTls.Of(akka);
        // Keep Akka.NET's transport for certificates that only it can load.
        if (akka.GetString(TransportClass, "").Length == 0 && (tls is not null || !akka.GetBoolean(EnableSsl, false)))
        {
            akka = ConfigurationFactory.ParseString($"{TransportClass} = \"{SocketTransport.ClassName}\"")
                .WithFallback(akka);
        }

        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(akka));
        return tls is null ? setup : setup.And(tls.Setup);
    }

    /// <summary>
    /// Call before taking over the former release's data, which cannot be undone. Peers that are down delay the check
    /// by a few seconds at most.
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

    /// <summary>Returns a probe for the former release, which ran over real sockets only.</summary>
    public static Func<string, Task<bool>> LookForFormer(ActorSystem system, TimeSpan patience, TimeProvider time)
    {
        var config = system.Settings.Config;
        return UsesSockets(config)
            ? new FormerRelease(PeerTls.Of(config), patience, time).RunsAtAsync
            : static _ => Task.FromResult(false);
    }

    /// <returns>Null with a custom transport, or a certificate that only Akka.NET can load.</returns>
    public static NodeFinder? FinderOf(ActorSystem system, TimeSpan limit)
    {
        var config = system.Settings.Config;
        var tls = PeerTls.Of(config);
        if (!UsesSockets(config) || (tls is null && config.GetBoolean(EnableSsl, false)))
            return null;
        var log = Akka.Event.Logging.GetLogger(system, typeof(NodeFinder));
        return new NodeFinder(system.Name, tls, new NameResolver(Dns.GetHostAddresses, log), limit, log);
    }

    private static bool UsesSockets(Config config) => config.GetString(TransportClass, "") is var transport
        && (transport == SocketTransport.ClassName || transport.StartsWith("Akka.Remote.", StringComparison.Ordinal));
}
