using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvTesting.Platform;

namespace KvNode.Tests.Access;

/// <summary>A sound certificate, which a test can renew or spoil by <c>with</c>.</summary>
internal sealed record Draft(string Subject, Draft? Issuer, X509KeyUsageFlags Usage)
{
    public static readonly DateTimeOffset Today = DateTime.UtcNow.Date;

    public AsymmetricAlgorithm Key { get; init; } = NewKey();

    public int FirstDay { get; init; } = -1;

    public int LastDay { get; init; } = 90;

    public string[] Names { get; init; } = [];

    public bool HasKeyIds { get; init; } = true;

    public bool IsSha1 { get; init; }

    public X509Extension[] Extensions { get; init; } = [];

    /// <summary>The certificate and its intermediates.</summary>
    public string ChainPem => Pem() + (Issuer?.Issuer is null ? "" : Issuer.ChainPem);

    public string KeyPem => Key.ExportPkcs8PrivateKeyPem();

    public static ECDsa NewKey(string curve = "nistP256") => ECDsa.Create(ECCurve.CreateFromFriendlyName(curve));

    public static Draft Authority(string subject, Draft? issuer = null) =>
        new(subject, issuer, X509KeyUsageFlags.KeyCertSign)
        {
            LastDay = 900,
            Extensions = [X509BasicConstraintsExtension.CreateForCertificateAuthority()],
        };

    public static Draft Leaf(Draft issuer, string name = "127.0.0.1") =>
        new($"CN={name}", issuer, X509KeyUsageFlags.DigitalSignature) { Names = [name], HasKeyIds = issuer.HasKeyIds };

    public Draft OnlyFor(string purpose) =>
        this with { Extensions = [.. Extensions, new X509EnhancedKeyUsageExtension([new Oid(purpose)], false)] };

    public X509Certificate2 WithKey() => X509Certificate2.CreateFromPem(Pem(), KeyPem).ForTls();

    public string Pem()
    {
        var issuer = Issuer ?? this;
        var request = new CertificateRequest(new(Subject), new PublicKey(Key), HashAlgorithmName.SHA256);
        foreach (var extension in Extensions.Concat(UsualExtensions(issuer)))
            request.CertificateExtensions.Add(extension);
        var signer = issuer.Key is RSA rsa ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1)
            : IsSha1 ? new Sha1Signer((ECDsa)issuer.Key)
            : X509SignatureGenerator.CreateForECDsa((ECDsa)issuer.Key);
        using var certificate = request.Create(
            new(issuer.Subject), signer, Today.AddDays(FirstDay), Today.AddDays(LastDay),
            RandomNumberGenerator.GetBytes(8));
        return certificate.ExportCertificatePem() + "\n";
    }

    private IEnumerable<X509Extension> UsualExtensions(Draft issuer)
    {
        yield return new X509KeyUsageExtension(Usage, critical: true);
        if (HasKeyIds)
        {
            yield return KeyId();
            yield return X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(issuer.KeyId());
        }

        var names = new SubjectAlternativeNameBuilder();
        foreach (var name in Names)
        {
            if (IPAddress.TryParse(name, out var address))
                names.AddIpAddress(address);
            else
                names.AddDnsName(name);
        }

        if (Names.Length > 0)
            yield return names.Build();
    }

    private X509SubjectKeyIdentifierExtension KeyId() => new(new PublicKey(Key), critical: false);

    /// <summary>.NET's own signers refuse SHA-1.</summary>
    private sealed class Sha1Signer(ECDsa key) : X509SignatureGenerator
    {
        public override byte[] GetSignatureAlgorithmIdentifier(HashAlgorithmName hashAlgorithm) =>
            Convert.FromHexString("300906072A8648CE3D0401");

        public override byte[] SignData(byte[] data, HashAlgorithmName hashAlgorithm) =>
            key.SignData(data, HashAlgorithmName.SHA1, DSASignatureFormat.Rfc3279DerSequence);

        protected override PublicKey BuildPublicKey() => new(key);
    }
}
