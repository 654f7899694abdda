using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>Sets up the handler that connects to nodes.</summary>
internal static class Connections
{
    public static SocketsHttpHandler CreateHandler(KvClientOptions options) => new()
    {
        // A redirect would repeat a write, or turn it into a GET.
        AllowAutoRedirect = false,
        UseCookies = false,
        Proxy = OutgoingProxy.For(options.Nodes),
        // A name may come to stand for other addresses.
        PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        PooledConnectionIdleTimeout = OpenConnections.IdleLimit,
        ConnectTimeout = options.AttemptTimeout,
        // A response is abandoned only when it is a stream, which has no end to wait for.
        MaxResponseDrainSize = 0,
        PlaintextStreamFilter = (connection, _) => new(ConnectionStream.Around(connection)),
        SslOptions = { CertificateChainPolicy = PolicyFor(options.CertificateAuthorityFile) },
    };

    private static X509ChainPolicy? PolicyFor(string? file)
    {
        if (string.IsNullOrEmpty(file))
            return null;
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new ArgumentException($"Cannot read the CA certificate in '{file}': {e.Message}", e);
        }

        return policy.CustomTrustStore.Count > 0
            ? policy
            : throw new ArgumentException($"'{file}' holds no PEM certificate. Use the ring's ca.pem.");
    }
}
