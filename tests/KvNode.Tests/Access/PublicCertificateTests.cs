using System.Net;
using KvNode.Access;
using KvTesting.Secure;

namespace KvNode.Tests.Access;

/// <summary>A whole node, and clients that trust either its own CA or a public one.</summary>
public sealed class PublicCertificateTests : IDisposable
{
    private const string Name = "kv.example.org";

    private static readonly Draft Root = Draft.Authority("CN=public");

    private static readonly Draft Web =
        Draft.Leaf(Draft.Authority("CN=issuer", Root), Name).OnlyFor(CertificateChecks.ServerAuth);

    private readonly TestSecureFolder _own = new(), _public = new();

    public PublicCertificateTests() => _public.Write("ca.pem", Root.Pem());

    public void Dispose()
    {
        _own.Dispose();
        _public.Dispose();
    }

    [Fact]
    public async Task The_second_certificate_comes_and_goes_and_serves_only_its_own_names()
    {
        NodeErrors.Expect(3023);
        _own.Write("https.crt", (Web with { FirstDay = -9, LastDay = -1 }).ChainPem);
        _own.Write("https.key", Web.KeyPem);
        await using var node = await StartAsync();
        var access = NodeAccess.Of(node.System)!;
        Assert.Contains("expired on", await HealthAsync(node, "ready"));
        Assert.Equal("""{"status":"live"}""", await HealthAsync(node, "live"));

        _own.Write("https.crt", Web.ChainPem);
        access.ReloadNow();
        Assert.Equal("""{"status":"ready"}""", await HealthAsync(node, "ready"));
        await PutAsync(node, _public, Name);
        await PutAsync(node, _own, "localhost");

        _own.Write("https.crt", (Web with { Names = ["127.0.0.1", "bücher.example"] }).ChainPem + Root.Pem());
        access.ReloadNow();
        await PutAsync(node, _public, "127.0.0.1");
        await PutAsync(node, _public, "xn--bcher-kva.example");
        Assert.NotEqual(Root.Subject, Assert.Single(access.Credentials.Authorities).Subject);

        Array.ForEach(Directory.GetFiles(_own.Path, "https.*"), File.Delete);
        access.ReloadNow();
        await PutAsync(node, _own, "127.0.0.1");
    }

    [Fact]
    public async Task Without_peer_TLS_the_only_certificate_may_be_public()
    {
        _own.Write("ca.pem", Root.Pem());
        _own.Use((Web.ChainPem, Web.KeyPem));

        await using var node = await StartAsync("kv.access.peer-tls=off");

        await PutAsync(node, _public, Name);
    }

    private Task<NodeHost> StartAsync(params string[] settings) => NodeHost.StartAsync(
        NodeSettings.Read(ConfigLayers.Load([], [
            $"kv.access.folder={_own.Path}", $"kv.node.data={_own.FileOf("data")}", "kv.node.remote-port=0",
            "kv.http.host=127.0.0.1", "kv.http.port=0", "kv.http.https-port=0", "petabridge.cmd.port=0",
            .. BusyMachine.Settings, .. settings,
        ])),
        NodeErrors.Loggers, TimeProvider.System);

    private async Task<string> HealthAsync(NodeHost node, string probe)
    {
        using var client = _own.Client(key: null);
        using var answer = await client.GetAsync($"{node.Urls[0]}/health/{probe}");
        return await answer.Content.ReadAsStringAsync();
    }

    private async Task PutAsync(NodeHost node, TestSecureFolder trusted, string name)
    {
        using var client = trusted.Client(_own.AdminKey);
        client.DefaultRequestHeaders.Host = name;
        using var answer = await client.PutAsync($"{node.Urls[0]}/v0/entity?id=k", new StringContent("v"));
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
    }
}
