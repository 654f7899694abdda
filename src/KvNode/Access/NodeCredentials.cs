using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Settings;

namespace KvNode.Access;

/// <summary>
/// A node's certificate with its private key, and the authorities that it trusts. Replaced credentials are not
/// disposed, since a handshake may still use them.
/// </summary>
internal sealed class NodeCredentials(
    X509Certificate2 certificate, X509Certificate2Collection intermediates, X509Certificate2Collection authorities)
{
    public X509Certificate2 Certificate { get; } = certificate;

    public X509Certificate2Collection Intermediates { get; } = intermediates;

    public X509Certificate2Collection Authorities { get; } = authorities;

    /// <summary>The chain that the node presents. An intermediate may also stand among the authorities.</summary>
    public SslStreamCertificateContext Context { get; } =
        SslStreamCertificateContext.Create(certificate, [.. intermediates, .. authorities], offline: true);

    /// <summary>The certificate, or one of its issuers if that expires earlier.</summary>
    public X509Certificate2 FirstToExpire { get; private init; } = certificate;

    public DateTimeOffset Expires => FirstToExpire.NotAfter.ToUniversalTime();

    /// <param name="host">The name that the certificate must have.</param>
    /// <param name="forPeers">The node also dials its peers with it.</param>
    /// <exception cref="SettingsException">A file is unusable, or others would refuse the certificate.</exception>
    public static NodeCredentials Load(CertificateFiles files, string host, bool forPeers, DateTimeOffset now)
    {
        var (authorities, chain) = (Pem.CertificatesIn(files.Authorities), Pem.CertificatesIn(files.Certificate));
        try
        {
            Require(CertificateChecks.Algorithm(chain[0]));
            var own = Pem.WithKey(files.Certificate, files.PrivateKey);
            X509Certificate2Collection issuers = [.. chain.Skip(1)];
            Require(CertificateChecks.Chain(own, issuers, authorities, now, out var path));
            foreach (var link in path)
                Require(CertificateChecks.Usage(link, forPeers));
            Require(CertificateChecks.Name(own, host));
            return new(own, issuers, authorities) { FirstToExpire = path.MinBy(link => link.NotAfter)! };
        }
        catch (Exception e) when (e is CryptographicException or NotSupportedException)
        {
            throw files.Certificate.Fault($"the certificate cannot be used ({e.Message}); reissue it");
        }

        void Require(string? fault)
        {
            if (fault is not null)
                throw files.Certificate.Fault(fault);
        }
    }
}
