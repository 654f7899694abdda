using System.Net.Security;
using System.Security.Authentication;

namespace KvMessages.Access;

/// <summary>The TLS options of the HTTPS port and the command port.</summary>
internal static class ServerTls
{
    /// <summary>Call it for each handshake, since the certificate may have been replaced.</summary>
    public static SslServerAuthenticationOptions OptionsOf(IServerAccess access) => new()
    {
        ServerCertificateContext = access.Certificate,
        EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
        // Without ALPN, clients use HTTP/1.x. With it, one that offers only http/1.0 would be turned away.
        ApplicationProtocols = [],
    };
}
