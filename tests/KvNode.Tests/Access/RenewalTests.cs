using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;
using KvTesting.Secure;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Access;

/// <summary>Which certificates replace those in use, and when they expire.</summary>
public sealed class RenewalTests : IDisposable
{
    private static readonly Draft Root = Draft.Authority("CN=root"), Issuer = Draft.Authority("CN=issuer", Root);
    private static readonly Draft Good = Draft.Leaf(Issuer, "kv.test");

    private readonly TestSecureFolder _folder = new();
    private readonly FakeTimeProvider _time = new(Draft.Today);
    private readonly FakeLogger _log = new();

    public RenewalTests()
    {
        _folder.Write("ca.pem", Root.Pem());
        Write(Good);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_certificate_that_clients_refuse_never_replaces_a_good_one(bool isHttps)
    {
        (Draft, string)[] cases =
        [
            (Good with { Usage = X509KeyUsageFlags.KeyAgreement }, "lacks digitalSignature"),
            (Good with { Key = RSA.Create(2048), Usage = X509KeyUsageFlags.KeyEncipherment }, "digitalSignature"),
            (Good.OnlyFor(CertificateChecks.ClientAuth), "serverAuth"),
            (Good with { Issuer = Issuer.OnlyFor(CertificateChecks.ClientAuth) }, "serverAuth"),
            (Good with { Key = Draft.NewKey("nistP521") }, "its key is unusual"),
            (Good with { Key = RSA.Create(1024) }, "at least 2048 bits"),
            (Good with { Issuer = Issuer with { Key = RSA.Create(1024) } }, "an issuer's key is weak"),
            (Good with { IsSha1 = true }, "signature"),
            (Good with { Issuer = Issuer with { IsSha1 = true } }, "signature"),
            (Good with { Names = [] }, "no subject alternative name"),
            (Good with { Extensions = [new("1.2.3.4", [5, 0], critical: true)] }, "critical"),
            (Good with { Extensions = [new("2.16.840.1.113730.1.1", [3, 2, 7, 0x80], false)] }, "nsCertType"),
            (Good with { FirstDay = 5 }, "not valid before"),
            (Good with { Issuer = Issuer with { FirstDay = -9, LastDay = -1 } }, "'CN=issuer' expired"),
            (Good with { Issuer = Issuer with { Issuer = null } }, "append it"),
        ];

        AssertNoneReplaces(cases, isHttps);
    }

    /// <summary>Which curves exist, and which of them TLS can use, depends on the system's library.</summary>
    [Theory, OnlyOn(Systems.Linux)]
    [InlineData(false)]
    [InlineData(true)]
    public void A_key_on_a_rare_curve_never_replaces_a_good_one(bool isHttps) =>
        AssertNoneReplaces([(Good with { Key = Draft.NewKey("secp256k1") }, "its key is unusual")], isHttps);

    [Fact]
    public void A_flawed_certificate_starts_with_a_warning_and_is_renewed_unless_it_gets_worse()
    {
        var flawed = Good with { Names = [] };
        Write(flawed);
        var access = Start();
        Assert.Contains(3024, _log.Ids());

        foreach (var next in new[] { flawed with { LastDay = 100 }, flawed with { IsSha1 = true } })
        {
            Write(next);
            access.ReloadNow();
        }

        Assert.Equal((Draft.Today.AddDays(100), null), (access.Expires, access.WhyNotReady(Draft.Today)));
    }

    [Fact]
    public void A_self_signed_HTTPS_certificate_gives_way_to_an_issued_one_and_does_not_replace_it()
    {
        var selfSigned = Good with { Issuer = null };
        Write(selfSigned, isHttps: true, selfSigned.Pem());
        var access = Start();

        Write(Good, isHttps: true);
        Poll(access);
        Write(selfSigned, isHttps: true, selfSigned.Pem());

        Assert.Contains("it is self-signed", Poll(access));
        Assert.Equal(Issuer.Subject, access.Https.Chain!.Leaf.Issuer);
    }

    [Fact, OnlyOn(Systems.Linux)]
    public void A_node_that_can_complete_no_handshake_starts_but_is_not_ready()
    {
        Write(Good with { Key = Draft.NewKey("secp256k1") });

        Assert.Contains("a TLS handshake with it fails", Start().WhyNotReady(Draft.Today));
    }

    [Theory]
    [InlineData("CN=kv.test", false)]
    [InlineData("CN=issuer", false)]
    [InlineData("CN=root", false)]
    [InlineData("CN=kv.test", true)]
    [InlineData("CN=issuer", true)]
    [InlineData("CN=root", true)]
    public void An_expired_link_makes_the_node_not_ready_until_it_is_renewed(string subject, bool isHttps)
    {
        var root = Shorten(Root).Pem();
        Write(Shorten(Good) with { Issuer = Shorten(Issuer) }, isHttps, root);
        if (!isHttps)
            _folder.Write("ca.pem", root);
        var access = Start();
        Assert.Equal(Draft.Today.AddDays(10), access.Expires);

        _time.Advance(TimeSpan.FromDays(11));
        Assert.Contains($"'{subject}' expired", access.WhyNotReady(_time.GetUtcNow()));
        _folder.Write("ca.pem", Root.Pem());
        Write(Good, isHttps, Root.Pem());
        Poll(access);

        Assert.Null(access.WhyNotReady(_time.GetUtcNow()));

        Draft Shorten(Draft link) => link.Subject == subject ? link with { LastDay = 10 } : link;
    }

    [Fact]
    public void Issuers_that_are_unused_or_renewed_do_not_count_for_the_expiry()
    {
        var old = (Root with { LastDay = 10 }).Pem();
        var renewed = Root.Pem();
        var unused = (Root with { Key = Draft.NewKey(), LastDay = 5 }).Pem();
        var (expired, future) = (Root with { FirstDay = -9, LastDay = -1 }, Root with { FirstDay = 5 });
        Write(Good with { Issuer = Issuer with { LastDay = 20 } }, appended: Issuer.Pem() + old);
        string[] files = [renewed, old + renewed, renewed + old, unused + renewed, expired.Pem() + old + future.Pem()];

        Assert.All(files, authorities =>
        {
            _folder.Write("ca.pem", authorities);
            Assert.Equal(Draft.Today.AddDays(90), Start().Expires);
        });
    }

    [Fact]
    public void An_authority_with_a_new_key_is_named_as_the_cause()
    {
        var access = Start();
        _folder.Write("ca.pem", (Root with { Key = Draft.NewKey() }).Pem());

        Assert.Contains("a renewal with a new key", Poll(access));
    }

    [Fact]
    public void A_bad_HTTPS_certificate_lets_the_node_start_but_not_be_ready()
    {
        Write(Good with { FirstDay = 1 }, isHttps: true);
        var access = Start();
        Assert.Contains("https.crt: the certificate 'CN=kv.test' is not valid", access.WhyNotReady(Draft.Today));

        _time.Advance(TimeSpan.FromDays(2));
        Poll(access, times: 10);

        Assert.Null(access.WhyNotReady(_time.GetUtcNow()));
    }

    [Fact]
    public void The_HTTPS_certificate_outlasts_half_a_pair_and_a_vanished_folder()
    {
        Write(Good, isHttps: true);
        var access = Start();

        _folder.Write("https.key", Root.KeyPem);
        Assert.Contains("does not match", Poll(access));
        File.Delete(_folder.FileOf("https.key"));
        Assert.Contains("or neither", Poll(access));
        Array.ForEach(Directory.GetFiles(_folder.Path), File.Delete);
        Poll(access);

        Assert.NotNull(access.Https.For("KV.test"));
        Assert.Null(access.Https.For("not a..name"));
    }

    [Fact]
    public void A_reload_on_demand_logs_its_outcome_each_time()
    {
        var access = Start();
        _log.Collector.Clear();

        access.ReloadNow();
        _folder.Write("node.pem", "");
        access.ReloadNow();
        access.ReloadNow();

        Assert.Equal([3002, 3001, 3002, 3003, 3002, 3003], _log.Ids());
    }

    private static string Poll(NodeAccess access, int times = 2)
    {
        var log = new FakeLogger();
        for (var i = 0; i < times; i++)
            access.Reload(log);
        return log.Text();
    }

    private void AssertNoneReplaces((Draft, string)[] cases, bool isHttps)
    {
        Write(Good, isHttps);
        var access = Start();
        var before = (access.Credentials, access.Https);

        Assert.All(cases, bad =>
        {
            var (draft, reason) = bad;
            Write(draft, isHttps);
            Assert.Contains(reason, Poll(access));
            Assert.Equal(before, (access.Credentials, access.Https));
            Assert.Equal((true, null), (access.IsStale, access.WhyNotReady(Draft.Today)));
        });
    }

    private NodeAccess Start()
    {
        var access = NodeAccess.Load(AccessSettings.Default with { Folder = _folder.Path }, "kv.test", _time)!;
        access.LogTo(_log);
        return access;
    }

    private void Write(Draft leaf, bool isHttps = false, string appended = "")
    {
        _folder.Write(isHttps ? "https.crt" : "node.pem", leaf.ChainPem + appended);
        _folder.Write(isHttps ? "https.key" : "node.key", leaf.KeyPem);
    }
}
