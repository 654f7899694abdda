using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Remoting.RemotingEvents))]

namespace KvNode.Remoting;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class RemotingEvents
{
    [LogEvent(2107)]
    public const string CertificateRefused = "refused the certificate of {peer} ({subject}): {reasons}";

    [LogEvent(2110)]
    public const string ConnectionNotTaken = "cannot accept a connection from a peer: {reason}";

    [LogEvent(2151)]
    public const string NameUnresolved = "{host} does not resolve: {reason}";

    [LogEvent(2152)]
    public const string WrongNode =
        "dialled {host} at {address}, but reached {node}; retrying. If this lasts, check DNS";

    [LogEvent(2153)]
    public const string TooManyPending =
        "more than {limit} connections to {address} have sent no handshake; closing the oldest";

    [LogEvent(2161)]
    public const string TlsMismatch = "no connection with {host}: {reason}";

    [LogEvent(2162)]
    public const string TlsHandshakeFailed = "the TLS handshake with {host} failed: {reason}";

    [LogEvent(2163)]
    public const string SessionRenewed = "checked the certificate of {host} again, since a CA was removed";

    [LogEvent(2164)]
    public const string AuthorityWithdrawn =
        "closing a connection with {host}: its CA was removed, and it presented no other certificate in "
        + "{milliseconds} ms";
}
