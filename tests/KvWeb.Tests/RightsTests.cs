using System.Collections.Concurrent;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The page shows only what the present API key has read, and offers only what it may do.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class RightsTests(WebCluster cluster, SecuredNode node) : IClassFixture<SecuredNode>
{
    private const string Secret = "hunter2";

    [Fact]
    public async Task What_one_API_key_has_read_is_gone_with_the_next_and_edits_wait_for_one_that_may_read()
    {
        await using var browser = await ShowSecret(node.Folder.AdminKey);
        await browser.Content.FillAsync($"{Secret}, edited");

        await browser.Click("Change API key");
        await browser.SignIn(node.ReadKey);

        await Expect(browser.Page.Locator("#value-lost")).ToContainTextAsync("may not read this key");
        await Expect(browser.Status).ToContainTextAsync("Your unsaved edits are hidden");
        await AssertForgotten(browser);

        await browser.Click("Change API key");
        await browser.SignIn(node.Folder.AdminKey);
        await Expect(browser.Content).ToHaveValueAsync($"{Secret}, edited");
        await browser.Save();
        await browser.AssertStored("secret/db", $"{Secret}, edited");
    }

    [Fact]
    public async Task What_was_typed_under_one_API_key_is_gone_with_the_next_and_Undo_does_not_bring_it_back()
    {
        await using var browser = await ShowSecret(node.Folder.AdminKey);
        var value = browser.Page.GetByLabel("Value, for PUT");
        await value.PressSequentiallyAsync(Secret);
        await browser.Press("Control+A", "Delete");
        await value.PressSequentiallyAsync(Secret);
        await browser.Click("New key");
        await browser.NewName.FillAsync(Secret);
        await browser.NewText.FillAsync(Secret);
        await browser.Press("Escape");

        await browser.Click("Change API key");
        await browser.SignIn(node.WriteKey);

        await Expect(browser.NoKeys).ToContainTextAsync("may not read any key");
        await AssertForgotten(browser);
        for (var step = 0; step < 6; step++)
        {
            await value.PressAsync("Control+Z");
            await AssertForgotten(browser);
        }
    }

    [Fact]
    public async Task What_an_API_key_has_read_is_gone_when_its_rights_are_narrowed()
    {
        await using var browser = await ShowSecret(await AddAdminKey("narrowed"));

        var access = await File.ReadAllTextAsync(node.Folder.FileOf("access.conf"));
        var entry = access.Split('\n').Single(line => line.StartsWith("narrowed ", StringComparison.Ordinal));
        node.Folder.Write("access.conf", access.Replace(entry, entry.Replace("admin = true", "read = [\"config/\"]")));

        await Expect(browser.NoKeys).ToContainTextAsync("may not read any key");
        await AssertForgotten(browser);
        await Expect(browser.Page.GetByText("has lost some of its rights")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task After_a_revocation_nothing_returns_while_the_node_checks_the_next_API_key()
    {
        var revoked = await AddAdminKey("revoked");
        await using var browser = await ShowSecret(revoked);

        node.Folder.RemoveKey("revoked");
        await Expect(browser.Page.Locator("#sign-in")).ToContainTextAsync("revoked");
        await AssertForgotten(browser);
        await browser.Page.RouteAsync("**/v0/**", _ => { });
        await browser.SignIn("anything");

        await Expect(browser.OpenKey).ToBeVisibleAsync();
        await AssertForgotten(browser);
    }

    [Fact]
    public async Task A_response_that_arrives_after_a_change_of_the_API_key_is_not_shown()
    {
        await using var browser = await ShowSecret(node.Folder.AdminKey);
        var hasChanged = new TaskCompletionSource();
        await browser.Page.RouteAsync("**/v0/entity?*", async route =>
        {
            await hasChanged.Task;
            await route.ContinueAsync();
        }, new() { Times = 1 });
        await browser.Click("GET");
        await browser.Click("Change API key");
        await browser.SignIn(node.ReadKey);

        await browser.Page.RunAndWaitForRequestFinishedAsync(
            () => Task.Run(hasChanged.SetResult), new() { Predicate = request => request.Url.Contains("/v0/entity") });
        await browser.Browse("");
        await Expect(browser.Keys).ToHaveTextAsync(["config/"]);

        await AssertForgotten(browser);
    }

    [Fact]
    public async Task The_root_lists_the_API_key_s_prefixes_and_only_those_that_it_may_write_offer_to()
    {
        await using var browser = await node.Open(cluster);
        await browser.PutAll("team/a/k", "team/b/k", "team/c/k");
        await Expect(browser.Page.Locator("#sign-in")).ToBeVisibleAsync();
        var refused = new ConcurrentQueue<string>();
        browser.Page.Response += (_, response) =>
        {
            if (response.Status == 403)
                refused.Enqueue(response.Url);
        };
        var offers = browser.Page.Locator("#browse-keys :is(#new-key, #delete-folder, #save, #delete, select):visible");

        await browser.SignIn(node.MixedKey);
        await Expect(browser.Keys).ToHaveTextAsync(["app-", "team/a/", "team/b/"]);
        await browser.Enter("team/a/");
        await browser.Open("team/a/k");
        await Expect(browser.Content).Not.ToBeEditableAsync();
        await Expect(offers).ToHaveCountAsync(0);
        await browser.Content.PressAsync("Control+Enter");

        await browser.Crumbs.Nth(1).ClickAsync();
        await Expect(browser.Keys).ToHaveTextAsync(["team/a/", "team/b/"]);
        await browser.Enter("team/b/");
        await browser.Open("team/b/k");
        await Expect(offers).ToHaveCountAsync(5);
        Assert.Empty(refused);
    }

    [Fact]
    public async Task An_API_key_that_may_only_read_can_send_only_a_GET()
    {
        await using var browser = await node.Open(cluster);

        await browser.SignIn(node.ReadKey);

        await Expect(browser.Keys).ToHaveTextAsync(["config/"]);
        await Expect(browser.Page.Locator("#request button:visible")).ToHaveTextAsync(["GET"]);
    }

    [Fact]
    public async Task A_node_that_tells_no_rights_is_left_to_refuse_what_is_not_allowed()
    {
        await using var browser = await node.Open(cluster);
        await browser.PutAll("config/old");
        await Expect(browser.Page.Locator("#sign-in")).ToBeVisibleAsync();
        await browser.Page.RouteAsync(
            "**/v0/access", route => route.ContinueAsync(new() { Url = $"{node.Url}v0/unknown" }));

        await browser.SignIn(node.ReadKey);
        await Expect(browser.State).ToContainTextAsync("may read \"config/\"");
        await Expect(browser.Tab.Summary).ToContainTextAsync("monitor");
        await browser.Visit("#key=config/old");
        await browser.Content.FillAsync("typed");
        await browser.Click("Save");

        await Expect(browser.Status).ToContainTextAsync("the API key may not write");
    }

    private static async Task AssertForgotten(KeyBrowser browser)
    {
        var everything = await browser.Tab.Everything();
        Assert.All(
            [Secret, "secret/neighbour", "✓ newest", "Free space"], text => Assert.DoesNotContain(text, everything));
    }

    private async Task<string> AddAdminKey(string name)
    {
        var key = node.Folder.AddKey(name, "admin = true");
        using var client = node.Folder.Client(key);
        await Eventually.Holds(
            async () => (await client.GetAsync(new Uri(node.Url, "/v0/access"))).IsSuccessStatusCode,
            "the node knows the new API key");
        return key;
    }

    private async Task<KeyBrowser> ShowSecret(string apiKey)
    {
        var browser = await node.Open(cluster);
        await browser.Put("secret/db", Secret);
        await browser.Put("secret/neighbour", "");
        await browser.SignIn(apiKey);
        await browser.Browse("secret/");
        await browser.Open("secret/db");
        await browser.Tab.Send("GET", "secret/db");
        await Expect(browser.Content).ToHaveValueAsync(Secret);
        await Expect(browser.Tab.Value).ToHaveTextAsync(Secret);
        await Expect(browser.Tab.Replicas).ToContainTextAsync("✓ newest");
        await Expect(browser.Tab.Nodes).ToContainTextAsync("Free space");
        return browser;
    }
}
