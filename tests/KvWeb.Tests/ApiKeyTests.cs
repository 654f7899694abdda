using System.Collections.Concurrent;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The page of a node that runs with <c>--secure</c>.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class ApiKeyTests(WebCluster cluster, SecuredNode node)
    : IAsyncLifetime, IClassFixture<SecuredNode>
{
    private WatchedPage _open = null!;
    private KeyBrowser _browser = null!;

    private IPage Page => _open.Page;

    private ILocator Prompt => Page.Locator("#sign-in");

    public async Task InitializeAsync()
    {
        _browser = await node.Open(cluster);
        _open = _browser.Tab;
    }

    public async Task DisposeAsync() => await _browser.DisposeAsync();

    [Fact]
    public async Task A_pasted_key_is_tidied_kept_for_the_tab_and_can_be_forgotten()
    {
        var key = node.Folder.AdminKey;
        await _browser.SignIn("clé…");
        await Expect(Prompt).ToContainTextAsync("cannot contain \"é\"");
        await _browser.SignIn("wrong");
        await Expect(Prompt).ToContainTextAsync("does not accept this API key");
        await _browser.SignIn($" “Bearer {key[..9]} \u200b{key[9..]}”\u00a0");
        await Expect(_open.Nodes).ToHaveCountAsync(1);

        await Page.ReloadAsync();
        await Expect(_open.Nodes).ToHaveCountAsync(1);
        Assert.Equal([key], await Page.EvaluateAsync<string[]>("Object.values(sessionStorage)"));
        Assert.DoesNotContain(key, await Page.Context.StorageStateAsync());

        await _browser.Click("Forget API key");
        await Expect(_open.Nodes).ToHaveCountAsync(0);
        await Expect(Prompt).ToBeVisibleAsync();
        await Expect(Prompt).ToContainTextAsync("Each node's page has its own sign-in");
        Assert.Equal(0, await Page.EvaluateAsync<int>("sessionStorage.length"));
    }

    [Fact]
    public async Task A_monitor_key_sees_the_cluster_with_HTTPS_links_but_no_keys()
    {
        await _browser.SignIn(node.MonitorKey);
        await Expect(_open.Nodes.Locator("a")).ToHaveAttributeAsync("href", $"https://{node.Url.Authority}");

        await Expect(_browser.NoKeys).ToHaveTextAsync("This API key may not read any key.");
        await _open.Send("GET", "k");
        await Expect(_open.Status).ToContainTextAsync("403 Forbidden");
        await Expect(_open.Answer).ToContainTextAsync("-H \"Authorization: Bearer $KV_API_KEY\"");
        await Expect(Prompt).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_read_key_follows_its_prefix_and_the_same_key_is_edited_with_another_API_key()
    {
        var urls = new ConcurrentQueue<string>();
        Page.Request += (_, request) => urls.Enqueue(request.Url);
        await _browser.SignIn(node.ReadKey);
        await Expect(Page.Locator("#summary")).ToContainTextAsync("monitor");
        await Expect(_open.Notice).ToBeHiddenAsync();
        await OpenArrivingKey("config/");
        Assert.DoesNotContain(node.ReadKey, string.Concat(urls) + await Page.ContentAsync());

        await _browser.Click("Change API key");
        await _browser.SignIn(node.Folder.AdminKey);
        await _browser.Content.FillAsync("typed");
        await _browser.Save();
        await _browser.AssertStored("config/a", "typed");
        await Expect(_open.Nodes).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Escape_keeps_the_API_key_and_returns_to_the_button()
    {
        await _browser.SignIn(node.ReadKey);
        await _browser.Click("Change API key");
        await Expect(Page.Locator("#api-key")).ToBeFocusedAsync();

        await _browser.Press("Escape");

        await Expect(Page.Locator("#api-key")).ToBeHiddenAsync();
        await Expect(_browser.Button("Change API key")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_key_that_may_not_be_read_is_not_shown_as_loading()
    {
        await _browser.SignIn(node.ReadKey);
        await _browser.Browse("config/");

        await _browser.Visit("#prefix=config/&key=secret");

        await Expect(Page.Locator("#value-lost")).ToContainTextAsync("Cannot read this key");
        await Expect(Page.Locator("#value-facts")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_revoked_key_is_asked_for_again_and_edits_are_kept()
    {
        await _browser.SignIn(node.WriteKey);
        await OpenArrivingKey("shop/");
        await _browser.Content.FillAsync("typed");
        await _browser.Save();
        await _browser.Content.FillAsync("unsaved");

        node.Folder.RemoveKey("shop");
        await Expect(Prompt).ToContainTextAsync("revoked");
        Assert.Equal(0, await Page.EvaluateAsync<int>("sessionStorage.length"));
        await _browser.SignIn(node.Folder.AdminKey);

        await Expect(_browser.Content).ToHaveValueAsync("unsaved");
        await Expect(_browser.State).ToContainTextAsync("Live:");
        await _browser.Save();
        await _browser.AssertStored("shop/a", "unsaved");
    }

    [Fact]
    public async Task A_link_outlasts_signing_in_and_the_root_has_the_API_key_s_prefix()
    {
        const string Link = "#prefix=config/linked/&key=config/linked/k";
        await _browser.PutAll("config/linked/k");
        await _browser.Visit(Link);
        await Page.ReloadAsync();

        await _browser.SignIn(node.ReadKey);

        await Expect(_browser.Content).ToHaveValueAsync("config/linked/k");
        await Expect(_browser.Keys).ToHaveTextAsync(["config/linked/k"]);
        await Expect(_browser.OpenKey).ToBeFocusedAsync();
        Assert.Equal($"{node.Url}{Link}", Page.Url);
        Assert.DoesNotContain(node.ReadKey, await Page.EvaluateAsync<string>("JSON.stringify(history.state)"));

        await _browser.Crumbs.First.ClickAsync();
        await Expect(_browser.Keys).ToHaveTextAsync(["config/"]);
        await Page.GoBackAsync();
        await Expect(_browser.Keys).ToHaveTextAsync(["config/linked/k"]);
        await Expect(_browser.State).ToContainTextAsync("Live:");
    }

    private async Task OpenArrivingKey(string prefix)
    {
        await _browser.Browse(prefix);
        await Expect(_browser.State).ToContainTextAsync("Live:");
        await _browser.Put(prefix + "a", "stored");
        await _browser.Open(prefix + "a");
    }
}
