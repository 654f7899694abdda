using Akka.Configuration;
using KvMessages.Admin;
using KvNode.Access;
using KvNode.Remoting.Tls;

namespace KvNode.Admin;

/// <summary>
/// Warns that the ports between secured nodes are open. Nodes with and without TLS cannot talk, so the reporting node's
/// own transport tells about every node that has answered, whatever its release.
/// </summary>
internal static class PeerTlsWarning
{
    private const string Text =
        "kv.access.peer-tls is off, so anyone who reaches the ports between nodes has full access without an API key. "
        + "Turn it on: see 'Securing a running ring' in docs/operate/security.md";

    /// <param name="own">Null if the reporting node runs without <c>--secure</c>.</param>
    public static ClusterReport AddTo(ClusterReport cluster, AccessSettings? own, Config config)
    {
        var isOff = own is null ? cluster.Members.Any(member => member.Report?.Access is not null) : !own.PeerTls;
        return isOff && !TlsKeys.VerifiesPeers(config) ? cluster.WithWarning(Text) : cluster;
    }
}
