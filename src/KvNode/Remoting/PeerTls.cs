using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport.DotNetty;

namespace KvNode.Remoting;

/// <summary>
/// TLS between the nodes. A peer is trusted when its certificate has an issuer that this machine trusts and names the
/// dialled host. It is also trusted when it presents this node's own certificate, so that a ring can share a single
/// self-signed one.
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
    /// Null without TLS, or when the certificate is in a store or folder instead of a file. Akka.NET then loads it and
    /// validates peers by its own settings.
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

    /// <summary>The TLS setup for a new actor system.</summary>
    public DotNettySslSetup Setup => new(
        _certificate, suppressValidation: false, requireMutualAuthentication: true,
        (certificate, chain, peer, errors, log) => Validate(certificate, chain, peer, errors, log));

    /// <summary>The same trust in issuers, for an address behind which any node may answer.</summary>
    public PeerTls ForAnyHost() => new(_certificate, _tolerated | SslPolicyErrors.RemoteCertificateNameMismatch);

    /// <summary>Runs the client side of the handshake on an outbound connection.</summary>
    /// <param name="host">The host name that was dialled.</param>
    /// <param name="log">Logs a refused certificate.</param>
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
                    Validate(certificate as X509Certificate2, chain, host, errors, log),
            },
            cancellation);
        return encrypted;
    }

    /// <summary>Runs the server side of the handshake, and requires a client certificate.</summary>
    /// <param name="peer">The remote address, for the log.</param>
    /// <param name="log">Logs a refused certificate.</param>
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
                    Validate(certificate as X509Certificate2, chain, peer, errors, log),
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

    private bool Validate(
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
