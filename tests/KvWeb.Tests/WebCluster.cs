using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvWeb.Tests;

/// <summary>Three nodes as processes, and a browser to look at them; shared by all tests.</summary>
[CollectionDefinition(nameof(WebCluster))]
public sealed class WebCluster : IAsyncLifetime, ICollectionFixture<WebCluster>
{
    /// <summary>How long a test waits for what it expects, also on a busy machine; in milliseconds.</summary>
    private const float Patience = 20_000;

    private IPlaywright _playwright = null!;

    internal IBrowser Browser { get; private set; } = null!;

    internal Cluster Nodes { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Assertions.SetDefaultExpectTimeout(Patience);
        // The first request meets cold nodes, beside a browser that is starting.
        string[] patient = ["--set", "kv.peers.silent-after=10s", "--set", "kv.replication.deadline=10s"];
        Nodes = new(new RingOptions { Nodes = 3, Copies = null, JoinsCluster = false });
        // In a variable, the origin survives restarts. It is not spelled as a browser would send it.
        Nodes[0].Variables["KV_ALLOWED_ORIGINS"] = $"HTTP://Allowed.test:{Nodes[0].HttpPort}/";
        await Nodes.StartStopped(patient);
        _playwright = await Playwright.CreateAsync();
        Browser = await _playwright.Chromium.LaunchAsync(Options());
    }

    /// <summary>Another browser, with the back/forward cache that users have and Playwright turns off.</summary>
    /// <param name="certificateFile">Trusted, since a certificate's error evicts a page even if it is ignored.</param>
    internal Task<IBrowser> LaunchWithPageCache(string certificateFile)
    {
        using var certificate = X509Certificate2.CreateFromPem(File.ReadAllText(certificateFile));
        var key = Convert.ToBase64String(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
        var options = Options("--enable-bfcache", $"--ignore-certificate-errors-spki-list={key}");
        options.IgnoreDefaultArgs = ["--disable-back-forward-cache"];
        return _playwright.Chromium.LaunchAsync(options);
    }

    private static BrowserTypeLaunchOptions Options(params string[] more) => new()
    {
        ExecutablePath = Programs.Chromium,
        // Chromium refuses to run as root with its sandbox, and build machines often are root.
        ChromiumSandbox = false,
        Args =
        [
            "--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
            "--no-proxy-server", "--disable-gpu", .. more,
        ],
    };

    /// <summary>Opens the page of the first node.</summary>
    /// <param name="width">The width of the window, in pixels.</param>
    internal Task<WatchedPage> Open(int width = 1280) => Open(Nodes[0].Url, width);

    internal async Task<WatchedPage> Open(Uri node, int width = 1280)
    {
        var page = await Browser.NewPageAsync(
            new() { ViewportSize = new() { Width = width, Height = 800 }, IgnoreHTTPSErrors = true });
        var watched = new WatchedPage(page, node);
        await page.GotoAsync(node.ToString());
        return watched;
    }

    internal async Task<KeyBrowser> OpenKeyBrowser(int width = 1280) => new(await Open(width), Nodes[1].Url);

    public async Task DisposeAsync()
    {
        if (Browser is not null)
            await Browser.CloseAsync();
        _playwright?.Dispose();
        Nodes?.Dispose();
    }
}
