using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>Back, in a browser that keeps the pages that it leaves in its back/forward cache.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class PageCacheTests(WebCluster cluster, SecuredNode node) : IAsyncLifetime, IClassFixture<SecuredNode>
{
    private const string Secret = "hunter2";
    private const string Content = "document.querySelector('[name=content]').value";

    private IBrowser _chromium = null!;
    private KeyBrowser _browser = null!;
    private ICDPSession _devTools = null!;

    /// <summary>Shows a secret, and then loads the page a second time in the same tab.</summary>
    public async Task InitializeAsync()
    {
        _chromium = await cluster.LaunchWithPageCache(node.Folder.FileOf("node.pem"));
        var page = await _chromium.NewPageAsync();
        await page.AddInitScriptAsync(
            "addEventListener('pageshow', event => event.persisted && localStorage.setItem('restored', 'yes'))");
        _devTools = await page.Context.NewCDPSessionAsync(page);
        _browser = new(new WatchedPage(page, node.Url), node.Admin());
        await _browser.Put("secret/db", Secret);
        await page.GotoAsync($"{node.Url}#key=secret/db");
        await _browser.SignIn(node.Folder.AdminKey);
        await Expect(_browser.Content).ToHaveValueAsync(Secret);
        await page.GotoAsync($"{node.Url}?again");
    }

    public async Task DisposeAsync()
    {
        await using (_chromium)
            await _browser.DisposeAsync();
    }

    [Fact]
    public async Task Back_does_not_restore_a_forgotten_API_key()
    {
        await _browser.Page.RunAndWaitForRequestAsync(() => _browser.Click("Forget API key"), "**/web/main.js");
        await Expect(_browser.Page.Locator("#sign-in")).ToBeVisibleAsync();

        await GoBack();

        await Holds($"document.querySelector('#sign-in').checkVisibility() && {Content} === ''");
        await Holds("sessionStorage.length === 0");
    }

    [Fact]
    public async Task Back_goes_on_with_the_API_key_that_the_tab_has_now()
    {
        await _browser.Click("Change API key");
        await _browser.SignIn(node.ReadKey);

        await GoBack();

        await Holds($"document.body.innerText.includes('may not read this key') && {Content} === ''");
    }

    [Fact]
    public async Task Back_keeps_an_API_key_that_was_not_forgotten()
    {
        await _browser.Put("secret/db", "changed");

        await GoBack();

        await Holds($"{Content} === 'changed' && document.body.innerText.includes('Live:')");
    }

    private async Task GoBack()
    {
        var evicted = new TaskCompletionSource<string>();
        _devTools.Event("Page.backForwardCacheNotUsed").OnEvent += (_, why) => evicted.TrySetResult($"{why}");
        await _devTools.SendAsync("Page.enable");
        await _browser.Page.EvaluateAsync("setTimeout(() => history.back())");
        var restored = Holds("localStorage.getItem('restored') === 'yes'");
        if (await Task.WhenAny(restored, evicted.Task) != restored)
            Assert.Fail($"Chromium has not kept the page: {await evicted.Task}");
        await restored;
    }

    /// <summary>Playwright's own calls lose track of a page that comes from the cache.</summary>
    private Task Holds(string expression) => Eventually.Holds(
        async () =>
        {
            try
            {
                var answer = await _devTools.SendAsync("Runtime.evaluate", new() { ["expression"] = expression });
                return answer!.Value.GetProperty("result").TryGetProperty("value", out var value) && value.GetBoolean();
            }
            catch (PlaywrightException)
            {
                // The tab is between two pages.
                return false;
            }
        },
        expression);
}
