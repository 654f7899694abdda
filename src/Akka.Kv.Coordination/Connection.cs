using Akka.Kv.Client;

namespace Akka.Kv.Coordination;

/// <summary>The settings that make a client. Leases that agree on them share one.</summary>
/// <param name="Nodes">URLs, separated by commas.</param>
internal sealed record Connection(
    string Nodes, string ApiKey, string AuthorityFile, TimeSpan OperationTimeout, bool FollowsNewRing)
{
    /// <exception cref="ArgumentException">A URL, the API key or the CA's file is wrong.</exception>
    public KvClient Open(ILoggerFactory logs) => new(new KvClientOptions
    {
        ApiKey = ApiKey is "" ? null : ApiKey,
        CertificateAuthorityFile = AuthorityFile,
        // A node that hangs leaves an operation the time to ask another.
        AttemptTimeout = OperationTimeout / 2,
        // A call runs past its caller's timeout: cut short, it could leave a key behind that nobody holds.
        Timeout = OperationTimeout * 3,
        FollowNewRing = FollowsNewRing,
        LoggerFactory = logs,
    }.WithNodes(Nodes));

    /// <summary>Without the API key.</summary>
    public override string ToString() => Nodes;
}
