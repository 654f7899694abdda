using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Remoting.RemotingEvents))]

namespace KvNode.Remoting;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class RemotingEvents
{
    [LogEvent(2107, "peer", "subject", "reasons")]
    public const string CertificateRefused = "refused the certificate of {0} ({1}): {2}";

    [LogEvent(2110, "reason")]
    public const string ConnectionNotTaken = "cannot accept a connection from a peer: {0}";

    [LogEvent(2151, "host", "reason")]
    public const string NameUnresolved = "{0} does not resolve: {1}";

    [LogEvent(2152, "host", "address", "node")]
    public const string WrongNode = "dialled {0} at {1}, but reached {2}; retrying. If this lasts, check DNS";

    [LogEvent(2153, "limit", "address")]
    public const string TooManyPending = "more than {0} connections to {1} have sent no handshake; closing the oldest";

    [LogEvent(2161, "host", "reason")]
    public const string TlsMismatch = "no connection with {0}: {1}";

    [LogEvent(2162, "host", "reason")]
    public const string TlsHandshakeFailed = "the TLS handshake with {0} failed: {1}";

    [LogEvent(2163, "host")]
    public const string SessionRenewed = "checked the certificate of {0} again, since an authority was removed";

    [LogEvent(2164, "host", "milliseconds")]
    public const string AuthorityWithdrawn =
        "closing a connection with {0}: its authority was removed, and it presented no other certificate in {1} ms";
}
