using KvTesting.Secure;

namespace KvWeb.Tests;

/// <summary>A node that runs with <c>--secure</c>, and API keys with different roles.</summary>
public sealed class SecuredNode : RingFixture
{
    public SecuredNode()
        : base(new() { Nodes = 1, IsSecure = true, JoinsCluster = false })
    {
        MonitorKey = Folder.AddKey("dashboard", "monitor = true");
        ReadKey = Folder.AddKey("reader", "read = [\"config/\"]");
        WriteKey = Folder.AddKey("shop", "write = [\"shop/\"]");
        MixedKey = Folder.AddKey("mixed", """read = ["team/a/", "app-", "team/a/deep/"], write = ["team/b/"]""");
    }

    public Uri Url => Urls[0];

    public string MonitorKey { get; }

    public string ReadKey { get; }

    public string WriteKey { get; }

    public string MixedKey { get; }

    internal TestSecureFolder Folder => Cluster.Secure!;

    /// <summary>The page asks for an API key; the other client is an admin.</summary>
    internal async Task<KeyBrowser> Open(WebCluster cluster, int width = 1280) =>
        new(await cluster.Open(Url, width), Admin());

    internal HttpClient Admin()
    {
        var admin = Folder.Client(Folder.AdminKey);
        admin.BaseAddress = Url;
        return admin;
    }
}
