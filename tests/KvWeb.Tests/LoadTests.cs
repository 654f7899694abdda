using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class LoadTests(WebCluster cluster)
{
    [Fact]
    public async Task Only_an_admin_sees_the_busiest_clients_and_keys_and_the_slow_requests()
    {
        const string Key = "shop/<img src=x>";
        using var ring = new Cluster(
            new() { Nodes = 1, IsSecure = true, JoinsCluster = false, Settings = ["kv.http.slow-request=0s"] });
        var monitor = ring.Secure!.AddKey("dashboard", "monitor = true, read = [\"\"]");
        var shop = ring.Secure.Client(ring.Secure.AddKey("webshop", "write = [\"shop/\"]"));
        await ring.StartStopped();
        shop.BaseAddress = ring.UrlOf(ring[0]);
        await using var browser = new KeyBrowser(await cluster.Open(shop.BaseAddress), shop);
        var page = browser.Page;
        using var watch = await shop.GetAsync(
            new Uri("v0/watch?prefix=shop/none", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
        await browser.Put(Key, "confidential");

        await browser.SignIn(ring.Secure.AdminKey);
        var busiest = await Eventually.Holds(
            async () =>
            {
                await browser.Put(Key, "confidential");
                return await page.Locator("#busiest").TextContentAsync() ?? "";
            },
            text => text.Contains(Key, StringComparison.Ordinal), "the page shows the key", Eventually.Patience);

        Assert.Matches(@"Busiest clients.*webshop \(127.0.0.1\)\d+%.*Busiest keys.*shop/<img", busiest);
        await Expect(page.GetByLabel("Open watches")).ToContainTextAsync("webshop (127.0.0.1)1");
        await Expect(page.Locator("#slow")).ToContainTextAsync($"put {Key}12 bytes, 201");
        await Expect(page.Locator("#slow")).ToContainTextAsync("replicas");
        Assert.DoesNotContain("confidential", await browser.Tab.Everything());

        await browser.Click("Change API key");
        await browser.SignIn(monitor);

        await Expect(page.Locator(".verdict")).ToBeVisibleAsync();
        await Expect(page.Locator("#load")).ToBeHiddenAsync();
        Assert.DoesNotContain("webshop", await browser.Tab.Everything());
    }
}
