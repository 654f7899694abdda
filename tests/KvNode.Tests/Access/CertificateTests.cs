using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;
using KvTesting.Secure;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Access;

/// <summary>Certificates that users bring: valid for 90 days, from an intermediate that is valid for 60.</summary>
public sealed class CertificateTests : IDisposable
{
    private static readonly DateTimeOffset Start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TestSecureFolder _folder = new();
    private readonly ECDsa _key = NewKey(), _issuerKey = NewKey();
    private readonly string _intermediate;

    public CertificateTests()
    {
        using var rootKey = NewKey();
        var authority = X509BasicConstraintsExtension.CreateForCertificateAuthority();
        _folder.Write("ca.pem", _folder.Authority.Certificate + Sign("root", rootKey, rootKey, 900, authority));
        _intermediate = Sign("issuer", _issuerKey, rootKey, 60, authority);
        Use(_key);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _key.Dispose();
        _issuerKey.Dispose();
    }

    [Fact]
    public void Keys_are_read_as_PKCS8_PKCS1_and_SEC1()
    {
        using var rsa = RSA.Create(2048);
        foreach (var key in new AsymmetricAlgorithm[] { _key, rsa })
        {
            Use(key);
            Assert.True(Load().Certificate.HasPrivateKey);
            _folder.Write("node.key", key == rsa ? rsa.ExportRSAPrivateKeyPem() : _key.ExportECPrivateKeyPem());
            Assert.True(Load().Certificate.HasPrivateKey);
        }
    }

    [Fact]
    public void The_intermediate_is_presented_and_its_earlier_expiry_counts()
    {
        var credentials = Load();

        Assert.Equal("CN=issuer", Assert.Single(credentials.Context.IntermediateCertificates).Subject);
        Assert.Equal(Start.AddDays(60), credentials.Chain.Expires);
    }

    [Theory]
    [InlineData(-1, "'CN=node' is not valid before 2020-01-01")]
    [InlineData(61, "'CN=issuer' expired on 2020-03-01")]
    [InlineData(91, "'CN=node' expired on 2020-03-31")]
    public void A_chain_outside_its_validity_is_refused(int day, string fault) => Refused(fault, () => Load(day: day));

    [Fact]
    public void Only_a_certificate_for_peers_must_name_the_host()
    {
        Assert.NotNull(Load("db1", peerTls: false));
        Assert.NotNull(Load("[fd00::1]"));
        Refused("does not name this node's host db1, only *.kv.test, fd00::1", () => Load("db1"));
    }

    [Fact]
    public void ServerAuth_is_always_needed_and_clientAuth_for_peers()
    {
        Use(_key, CertificateChecks.ClientAuth);
        Refused("usage serverAuth", () => Load(peerTls: false));
        Use(_key, CertificateChecks.ServerAuth);
        Refused("usage clientAuth", () => Load());
        Assert.NotNull(Load(peerTls: false));
    }

    [Fact]
    public void Each_bad_file_is_explained()
    {
        var cipher = new PbeParameters(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1);
        (string File, Func<string, string> Change, string Fault)[] cases =
        [
            ("node.key", _ => _key.ExportEncryptedPkcs8PrivateKeyPem("p", cipher), "node.key: the key is encrypted"),
            ("node.key", _ => _issuerKey.ExportECPrivateKeyPem(), "node.key: the key does not match"),
            ("node.key", _ => _intermediate, "node.key: no private key found"),
            ("node.pem", _ => "", "node.pem: no certificate found"),
            ("node.pem", good => good.Replace(_intermediate, ""), "append its intermediates"),
            ("node.pem", good => _intermediate + good, "before any intermediates"),
            ("ca.pem", _ => _folder.Authority.Certificate, "does not chain to a trusted CA"),
            ("ca.pem", _ => _intermediate, "put their self-signed root into ca.pem"),
            ("ca.pem", good => good + good[..100], "ca.pem: a PEM block is incomplete"),
            ("ca.pem", good => good.PadRight(2 << 20), "kv.access.max-file-size"),
        ];
        foreach (var (file, change, fault) in cases)
        {
            var good = File.ReadAllText(_folder.FileOf(file));
            _folder.Write(file, change(good));
            Refused(fault, () => Load());
            _folder.Write(file, good);
        }
    }

    [Theory]
    [InlineData(14, 76)]
    [InlineData(100, 67.5)]
    public void Expiry_is_logged_daily_and_never_before_the_last_quarter(int ahead, double firstDay)
    {
        var log = new FakeLogger();
        var certificate = Load().Certificate;
        var reminder = new ExpiryReminder(TimeSpan.FromDays(ahead), log);

        reminder.Check(certificate, Start.AddDays(firstDay - 0.1));
        Assert.Empty(log.Ids());
        foreach (var day in new[] { firstDay + 0.1, firstDay + 0.2, 89.99, 90.01, 90.5, 91.5 })
            reminder.Check(certificate, Start.AddDays(day));

        Assert.Equal([3005, 3005, 3006, 3006], log.Ids());
    }

    private static ECDsa NewKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    private static void Refused(string fault, Func<NodeCredentials> load) =>
        Assert.Contains(fault, Assert.Throws<SettingsException>(load).Message);

    private string Sign(string name, AsymmetricAlgorithm key, ECDsa signer, int days, params X509Extension[] extensions)
    {
        var request = new CertificateRequest(new($"CN={name}"), new PublicKey(key), HashAlgorithmName.SHA256);
        Array.ForEach(extensions, request.CertificateExtensions.Add);
        using var certificate = request.Create(
            new(signer == _issuerKey ? "CN=issuer" : "CN=root"), X509SignatureGenerator.CreateForECDsa(signer), Start,
            Start.AddDays(days), RandomNumberGenerator.GetBytes(8));
        return certificate.ExportCertificatePem() + "\n";
    }

    private void Use(AsymmetricAlgorithm key, string? purpose = null)
    {
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("*.kv.test");
        names.AddIpAddress(IPAddress.Parse("fd00::1"));
        X509Extension[] usage = purpose is null ? [] : [new X509EnhancedKeyUsageExtension([new Oid(purpose)], false)];
        var certificate = Sign("node", key, _issuerKey, 90, [names.Build(), .. usage]);
        _folder.Use(new(certificate + _intermediate, key.ExportPkcs8PrivateKeyPem()));
    }

    private NodeCredentials Load(string host = "kv-0.kv.test", int day = 1, bool peerTls = true) => NodeAccess.Load(
        AccessSettings.Default with { Folder = _folder.Path, PeerTls = peerTls },
        host, new FakeTimeProvider(Start.AddDays(day)))!
        .Credentials;
}
