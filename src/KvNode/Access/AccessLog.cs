using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>The log events of the secure folder and of <c>kv.access</c>.</summary>
internal static partial class AccessLog
{
    [LoggerMessage(3001, LogLevel.Information,
        "Using the certificate '{Subject}', serial {Serial}, until {Expires}; trusted CAs: {Authorities}")]
    public static partial void CertificateLoaded(
        ILogger log, string subject, string serial, string expires, int authorities);

    [LoggerMessage(3002, LogLevel.Information, "Using access.conf with SHA-256 {Hash}; API keys: {Count}")]
    public static partial void KeysLoaded(ILogger log, string hash, int count);

    [LoggerMessage(3003, LogLevel.Error, "Keeping the previous certificate and CAs: {Reason}")]
    public static partial void CertificateRejected(ILogger log, string reason);

    [LoggerMessage(3004, LogLevel.Error, "Keeping the previous API keys, so none is added or revoked: {Reason}")]
    public static partial void KeysRejected(ILogger log, string reason);

    [LoggerMessage(3005, LogLevel.Warning, "The certificate '{Subject}' expires on {Expires}; renew it before then")]
    public static partial void ExpiresSoon(ILogger log, string subject, string expires);

    [LoggerMessage(3006, LogLevel.Error,
        "The certificate '{Subject}' expired on {Expires}; this node is not ready until it is renewed")]
    public static partial void Expired(ILogger log, string subject, string expires);

    [LoggerMessage(3007, LogLevel.Warning,
        "This node listens beyond loopback without --secure ({Listeners}): anyone who reaches it has full access. "
        + "See docs/operate/security.md")]
    public static partial void Open(ILogger log, string listeners);

    [LoggerMessage(3008, LogLevel.Warning, "Access control is weakened by {Setting}: {Effect}")]
    public static partial void Weakened(ILogger log, string setting, string effect);

    [LoggerMessage(3009, LogLevel.Error, "Reloading the secure folder failed: {Reason}")]
    public static partial void ReloadFailed(ILogger log, Exception cause, string reason);

    [LoggerMessage(3021, LogLevel.Information, "Using https.crt for {Names}, serial {Serial}, until {Expires}")]
    public static partial void HttpsLoaded(ILogger log, string names, string serial, string expires);

    [LoggerMessage(3022, LogLevel.Information, "https.crt was removed; all clients now get the node's certificate")]
    public static partial void HttpsRemoved(ILogger log);

    [LoggerMessage(3023, LogLevel.Error, "Not using the new certificate for HTTPS: {Reason}")]
    public static partial void HttpsRejected(ILogger log, string reason);

    [LoggerMessage(3024, LogLevel.Warning, "Clients may refuse the certificate '{Subject}': {Reason}")]
    public static partial void Flawed(ILogger log, string subject, string reason);

    [LoggerMessage(3025, LogLevel.Warning,
        "The API key {Name} expired on {Expires}; give its clients a new one, and remove it from access.conf")]
    public static partial void KeyExpired(ILogger log, string name, string expires);
}
