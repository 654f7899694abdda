using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class AccessWarningTests(WebCluster cluster)
{
    [Fact]
    public async Task A_healthy_ring_warns_of_open_ports_and_names_an_expiring_key_only_to_an_admin()
    {
        using var ring = new Cluster(
            new() { Nodes = 1, IsSecure = true, JoinsCluster = false, Settings = ["kv.access.peer-tls=off"] });
        var monitor = ring.Secure!.AddKey("dashboard", "monitor = true", DateTimeOffset.UtcNow.AddDays(13));
        var expired = ring.Secure.AddKey("contractor", "admin = true", DateTimeOffset.UnixEpoch);
        await ring.StartStopped();
        var open = await cluster.Open(ring.UrlOf(ring[0]));
        await using var browser = new KeyBrowser(open, ring.NewHttpClient());
        var warnings = open.Page.Locator("#warnings");

        await browser.SignIn(expired);
        await Expect(open.Page.Locator("#api-key-fault")).ToContainTextAsync("expired");

        await browser.SignIn(monitor);
        await Expect(warnings).ToContainTextAsync("Warning: kv.access.peer-tls is off");
        await Expect(warnings).ToContainTextAsync("Warning: an API key expires on");
        await Expect(warnings).ToBeVisibleAsync();
        await Expect(warnings).Not.ToContainTextAsync("dashboard");
        await Expect(open.Page.Locator(".verdict")).ToHaveTextAsync("The ring is healthy.");

        await browser.Click("Change API key");
        await browser.SignIn(ring.Secure.AdminKey);
        await Expect(warnings).ToContainTextAsync("(dashboard)");
    }

    [Fact]
    public async Task Requests_with_a_wrong_API_key_are_counted_and_signing_in_is_not()
    {
        using var ring = await Cluster.Start(new RingOptions { Nodes = 1, IsSecure = true, JoinsCluster = false });
        await using var browser = new KeyBrowser(await cluster.Open(ring.UrlOf(ring[0])), ring.Secure!.Client("wrong"));
        await Expect(browser.Page.Locator("#sign-in")).ToBeVisibleAsync();

        for (var sent = 0; sent < 40; sent++)
            (await browser.Other.GetAsync(new Uri(ring.UrlOf(ring[0]), "/v0/entity?id=k"))).Dispose();
        await browser.SignIn(ring.Secure.AdminKey);

        await Expect(browser.Page.Locator("#figures div", new() { HasText = "Refused or failed" }).Locator("dd").First)
            .ToHaveTextAsync("40");
    }
}
