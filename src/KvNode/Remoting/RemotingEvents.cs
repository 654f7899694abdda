using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Remoting.RemotingEvents))]

namespace KvNode.Remoting;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class RemotingEvents
{
    [LogEvent(2107, "peer", "subject", "reasons")]
    public const string CertificateRefused = "the certificate of {0} is refused ({1}): {2}";

    [LogEvent(2110, "reason")]
    public const string ConnectionNotTaken = "a peer's connection could not be taken: {0}";
}
