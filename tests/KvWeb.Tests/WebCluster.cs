using Microsoft.Playwright;

namespace KvWeb.Tests;

/// <summary>Three nodes as processes, and a browser to look at them; shared by all tests.</summary>
[CollectionDefinition(nameof(WebCluster))]
public sealed class WebCluster : IAsyncLifetime, ICollectionFixture<WebCluster>
{
    /// <summary>How long a test waits for what it expects, also on a busy machine; in milliseconds.</summary>
    private const float Patience = 20_000;

    private IPlaywright _playwright = null!;
    private IBrowser _browser = null!;

    internal Cluster Nodes { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Assertions.SetDefaultExpectTimeout(Patience);
        // The first request meets cold nodes that are forming their cluster, beside a browser that is starting.
        Nodes = await Cluster.Start(3, "--set", "kv.peers.silent-after=10s", "--set", "kv.replication.deadline=10s");
        _playwright = await Playwright.CreateAsync();
        _browser = await _playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = Chromium.Find(),
            // Chromium refuses to run as root with its sandbox, and build machines often are root.
            ChromiumSandbox = false,
        });
    }

    /// <summary>Opens the page of the first node.</summary>
    /// <param name="width">Of the window, in pixels.</param>
    internal async Task<WatchedPage> Open(int width = 1280)
    {
        var page = await _browser.NewPageAsync(new() { ViewportSize = new() { Width = width, Height = 800 } });
        var watched = new WatchedPage(page, Nodes[0].Url);
        await page.GotoAsync(Nodes[0].Url.ToString());
        return watched;
    }

    internal async Task<KeyBrowser> OpenKeyBrowser(int width = 1280) => new(await Open(width), Nodes[1].Url);

    public async Task DisposeAsync()
    {
        if (_browser is not null)
            await _browser.CloseAsync();
        _playwright?.Dispose();
        Nodes?.Dispose();
    }
}
