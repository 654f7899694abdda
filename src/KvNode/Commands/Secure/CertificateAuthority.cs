using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Commands.Secure;

/// <summary>A ring's own root CA. It issues certificates that serve both ends of a TLS connection.</summary>
internal sealed record CertificateAuthority(PemPair Pem)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(3650);

    /// <summary>Lets a machine whose clock is behind accept a new certificate at once.</summary>
    private static readonly TimeSpan Backdating = TimeSpan.FromHours(1);

    /// <summary>In every node's certificate, because <c>pbm</c> connects over loopback.</summary>
    private static readonly string[] LoopbackNames = ["localhost", "127.0.0.1", "::1"];

    private const string ServerAuth = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuth = "1.3.6.1.5.5.7.3.2";
    private const int MaxCommonNameLength = 64;

    public static CertificateAuthority Create(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        // Two CAs share ca.pem during a rotation, and some clients tell them apart only by name.
        var request = Request($"Akka.Kv authority {RandomNumberGenerator.GetHexString(8, lowercase: true)}", key);
        var extensions = request.CertificateExtensions;
        extensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(pathLengthConstraint: 0));
        extensions.Add(new X509KeyUsageExtension(
            X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true));
        using var certificate = request.CreateSelfSigned(now - Backdating, now + Lifetime);
        return new(PemPair.Of(certificate, key));
    }

    /// <summary>Issues a certificate with a new key. It ends with the CA at the latest.</summary>
    /// <param name="names">DNS names and IP addresses; the first is also the subject.</param>
    /// <exception cref="CryptographicException">The CA is damaged, not valid now, or not ours.</exception>
    public PemPair Issue(IReadOnlyList<string> names, DateTimeOffset now, TimeSpan lifetime)
    {
        using var issuer = X509Certificate2.CreateFromPem(Pem.Certificate, Pem.Key);
        DateTimeOffset first = issuer.NotBefore, last = issuer.NotAfter;
        if (now < first || now >= last)
            throw new CryptographicException($"the CA is valid only from {first:u} to {last:u}");

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(names[0].Length <= MaxCommonNameLength ? names[0] : "Akka.Kv node", key);
        var extensions = request.CertificateExtensions;
        extensions.Add(X509BasicConstraintsExtension.CreateForEndEntity(critical: true));
        extensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        extensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerAuth), new Oid(ClientAuth)], critical: false));
        extensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            issuer, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        extensions.Add(AlternativeNames(names.Union(LoopbackNames)));
        using var certificate = request.Create(
            issuer,
            now - Backdating > first ? now - Backdating : first,
            lifetime < last - now ? now + lifetime : last,
            RandomNumberGenerator.GetBytes(16));
        return PemPair.Of(certificate, key);
    }

    private static CertificateRequest Request(string commonName, ECDsa key)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(commonName);
        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    private static X509Extension AlternativeNames(IEnumerable<string> names)
    {
        var builder = new SubjectAlternativeNameBuilder();
        foreach (var name in names)
        {
            if (IPAddress.TryParse(name, out var address))
                builder.AddIpAddress(address);
            else
                builder.AddDnsName(name);
        }

        return builder.Build();
    }
}

/// <summary>A certificate and its private key, as the texts of two PEM files.</summary>
internal sealed record PemPair(string Certificate, string Key)
{
    public static PemPair Of(X509Certificate2 certificate, ECDsa key) =>
        new(certificate.ExportCertificatePem() + "\n", key.ExportPkcs8PrivateKeyPem() + "\n");

    /// <summary>Leaves out the key.</summary>
    public override string ToString() => Certificate;
}
