using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport.DotNetty;

namespace KvNode.Remoting;

/// <summary>
/// TLS between the nodes. A peer is trusted when this machine trusts who signed its certificate and that names the host
/// by which the peer was dialled; or when it shows this node's own certificate: so a ring can do with a single one that
/// nobody signed.
/// </summary>
internal sealed class PeerTls
{
    private const string Tcp = "akka.remote.dot-netty.tcp.";
    private const string Path = Tcp + "ssl.certificate.path";

    private readonly X509Certificate2 _certificate;
    private readonly SslPolicyErrors _tolerated;

    private PeerTls(X509Certificate2 certificate, SslPolicyErrors tolerated) =>
        (_certificate, _tolerated) = (certificate, tolerated);

    /// <param name="akka">The configuration of an actor system.</param>
    /// <returns>
    /// Null without TLS, and when the certificate is in no file but in a store or a folder: Akka.NET reads it then, and
    /// checks the peers by its own keys alone.
    /// </returns>
    /// <exception cref="ConfigurationException">The certificate cannot be used.</exception>
    public static PeerTls? Of(Config akka)
    {
        var path = akka.GetString(Path, "");
        if (!akka.GetBoolean(Tcp + "enable-ssl") || !File.Exists(path))
            return null;
        var tolerated = SslPolicyErrors.None;
        if (!akka.GetBoolean(Tcp + "ssl.validate-certificate-hostname", true))
            tolerated |= SslPolicyErrors.RemoteCertificateNameMismatch;
        if (akka.GetBoolean(Tcp + "ssl.suppress-validation"))
            tolerated |= SslPolicyErrors.RemoteCertificateNameMismatch | SslPolicyErrors.RemoteCertificateChainErrors;
        return new PeerTls(Load(path, akka.GetString(Tcp + "ssl.certificate.password", "")), tolerated);
    }

    /// <summary>What an actor system is to be made with.</summary>
    public DotNettySslSetup Setup => new(
        _certificate, suppressValidation: false, requireMutualAuthentication: true,
        (certificate, chain, peer, errors, log) => IsTrusted(certificate, chain, peer, errors, log));

    /// <summary>Encrypts a connection that this node has made.</summary>
    /// <param name="connection">To the peer.</param>
    /// <param name="host">By which it was dialled.</param>
    /// <param name="log">Is told of a certificate that is refused.</param>
    /// <param name="cancellation">Ends the handshake.</param>
    public async Task<Stream> AuthenticateAsync(
        Stream connection, string host, ILoggingAdapter log, CancellationToken cancellation)
    {
        var encrypted = new SslStream(connection);
        await encrypted.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = host,
                LocalCertificateSelectionCallback = (_, _, _, _, _) => _certificate,
                RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                    IsTrusted(certificate as X509Certificate2, chain, host, errors, log),
            },
            cancellation);
        return encrypted;
    }

    /// <summary>Encrypts a connection that a peer has made; it has to show a certificate, too.</summary>
    /// <param name="connection">From the peer.</param>
    /// <param name="peer">Where it comes from.</param>
    /// <param name="log">Is told of a certificate that is refused.</param>
    /// <param name="cancellation">Ends the handshake.</param>
    public async Task<Stream> WelcomeAsync(
        Stream connection, string peer, ILoggingAdapter log, CancellationToken cancellation)
    {
        var encrypted = new SslStream(connection);
        await encrypted.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions
            {
                ServerCertificate = _certificate,
                ClientCertificateRequired = true,
                RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                    IsTrusted(certificate as X509Certificate2, chain, peer, errors, log),
            },
            cancellation);
        return encrypted;
    }

    private static X509Certificate2 Load(string path, string password)
    {
        X509Certificate2 certificate;
        try
        {
            certificate = X509CertificateLoader.LoadPkcs12FromFile(path, password);
        }
        catch (CryptographicException) when (File.ReadAllText(path).Contains("-----BEGIN ", StringComparison.Ordinal))
        {
            throw new ConfigurationException(
                $"{Path}: {path} is PEM, and has to be PKCS#12: openssl pkcs12 -export -in {path} -out node.pfx");
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationException($"{Path}: {path} cannot be read: {e.Message}");
        }

        return certificate.HasPrivateKey
            ? certificate
            : throw new ConfigurationException($"{Path}: {path} has no private key");
    }

    private bool IsTrusted(
        X509Certificate2? certificate, X509Chain? chain, string peer, SslPolicyErrors errors, ILoggingAdapter log)
    {
        if (IsTrusted(certificate, errors))
            return true;
        var reasons = chain?.ChainStatus.Select(status => status.StatusInformation.Trim()) ?? [];
        log.Error(
            RemotingEvents.CertificateRefused, peer, certificate?.Subject ?? "none",
            string.Join(", ", reasons.Prepend((errors & ~_tolerated).ToString())));
        return false;
    }

    private bool IsTrusted(X509Certificate? certificate, SslPolicyErrors errors) => certificate is not null
        && ((errors & ~_tolerated) == SslPolicyErrors.None
            || certificate.GetCertHash().AsSpan().SequenceEqual(_certificate.GetCertHash()));
}
