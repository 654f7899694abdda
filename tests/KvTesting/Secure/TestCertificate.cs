using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvTesting.Platform;

namespace KvTesting.Secure;

/// <summary>Certificates with their keys. Without an issuer they are self-signed.</summary>
public static class TestCertificate
{
    public const string Password = "secret";

    /// <summary>Writes a new one for this machine to a PKCS#12 file.</summary>
    public static string Write(string path) => Write(path, [Node(issuer: null)]);

    /// <param name="chain">Only the first keeps its key.</param>
    public static string Write(string path, X509Certificate2[] chain)
    {
        X509Certificate2Collection all =
            [chain[0], .. chain[1..].Select(issuer => X509CertificateLoader.LoadCertificate(issuer.RawData))];
        File.WriteAllBytes(path, all.Export(X509ContentType.Pfx, Password)!);
        return path;
    }

    public static X509Certificate2 Authority(X509Certificate2? issuer = null) => Create(
        issuer, days: 2, X509BasicConstraintsExtension.CreateForCertificateAuthority(),
        new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));

    /// <param name="days">Until it expires.</param>
    public static X509Certificate2 Node(
        X509Certificate2? issuer, string host = "127.0.0.1", int days = 1, bool isClient = true, bool isServer = true)
    {
        var names = new SubjectAlternativeNameBuilder();
        var usages = new OidCollection();
        if (IPAddress.TryParse(host, out var address))
            names.AddIpAddress(address);
        else
            names.AddDnsName(host);
        if (isServer)
            usages.Add(new Oid("1.3.6.1.5.5.7.3.1"));
        if (isClient)
            usages.Add(new Oid("1.3.6.1.5.5.7.3.2"));
        return Create(issuer, days, names.Build(), new X509EnhancedKeyUsageExtension(usages, critical: false));
    }

    private static X509Certificate2 Create(X509Certificate2? issuer, int days, params X509Extension[] extensions)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(
            $"CN=test {RandomNumberGenerator.GetHexString(8)}", key, HashAlgorithmName.SHA256);
        foreach (var extension in extensions)
            request.CertificateExtensions.Add(extension);
        var now = DateTimeOffset.UtcNow;
        return request.Create(
                issuer?.SubjectName ?? request.SubjectName,
                X509SignatureGenerator.CreateForECDsa(issuer?.GetECDsaPrivateKey() ?? key),
                now.AddDays(-2), now.AddDays(days), RandomNumberGenerator.GetBytes(8))
            .CopyWithPrivateKey(key).ForTls();
    }
}
