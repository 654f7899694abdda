using System.Collections.Concurrent;
using KvTesting.Secure;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The page of a node that runs with <c>--secure</c>.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class ApiKeyTests(WebCluster cluster, ApiKeyTests.SecuredNode node)
    : IAsyncLifetime, IClassFixture<ApiKeyTests.SecuredNode>
{
    private WatchedPage _open = null!;
    private KeyBrowser _browser = null!;

    private IPage Page => _open.Page;

    private ILocator Prompt => Page.Locator("#sign-in");

    public async Task InitializeAsync()
    {
        _open = await cluster.Open(node.Url);
        _browser = new KeyBrowser(_open, node.Folder.Client(node.Folder.AdminKey));
        _browser.Other.BaseAddress = node.Url;
    }

    public async Task DisposeAsync() => await _browser.DisposeAsync();

    [Fact]
    public async Task A_pasted_key_is_tidied_kept_for_the_tab_and_can_be_forgotten()
    {
        var key = node.Folder.AdminKey;
        await Enter("clé…");
        await Expect(Prompt).ToContainTextAsync("cannot contain \"é\"");
        await Enter("wrong");
        await Expect(Prompt).ToContainTextAsync("does not accept this API key");
        await Enter($" “Bearer {key[..9]} \u200b{key[9..]}”\u00a0");
        await Expect(_open.Nodes).ToHaveCountAsync(1);

        await Page.ReloadAsync();
        await Expect(_open.Nodes).ToHaveCountAsync(1);
        Assert.Equal([key], await Page.EvaluateAsync<string[]>("Object.values(sessionStorage)"));
        Assert.DoesNotContain(key, await Page.Context.StorageStateAsync());

        await _browser.Click("Forget API key");
        await Expect(_open.Nodes).ToHaveCountAsync(0);
        await Expect(Prompt).ToBeVisibleAsync();
        Assert.Equal(0, await Page.EvaluateAsync<int>("sessionStorage.length"));
    }

    [Fact]
    public async Task A_monitor_key_sees_the_cluster_with_HTTPS_links_but_no_keys()
    {
        await Enter(node.MonitorKey);
        await Expect(_open.Nodes.Locator("a")).ToHaveAttributeAsync("href", $"https://{node.Url.Authority}");

        await _browser.Browse("");
        await Expect(_browser.State).ToContainTextAsync("the role read");
        await _open.Send("GET", "k");
        await Expect(_open.Status).ToContainTextAsync("403 Forbidden");
        await Expect(_open.Answer).ToContainTextAsync("-H \"Authorization: Bearer $KV_API_KEY\"");
        await Expect(Prompt).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_read_key_follows_its_prefix_and_a_refused_edit_is_saved_with_another_key()
    {
        var urls = new ConcurrentQueue<string>();
        Page.Request += (_, request) => urls.Enqueue(request.Url);
        await Enter(node.ReadKey);
        await Expect(Page.Locator("#summary")).ToContainTextAsync("monitor");
        await Expect(_open.Notice).ToBeHiddenAsync();
        await _browser.Browse("");
        await Expect(_browser.State).ToContainTextAsync("may read \"config/\"");
        await EditArrivingKey("config/");

        await _browser.Click("Save");
        await Expect(_browser.Status).ToContainTextAsync("the API key may not write");
        Assert.DoesNotContain(node.ReadKey, string.Concat(urls) + await Page.ContentAsync());

        await _browser.Click("Change API key");
        await Enter(node.Folder.AdminKey);
        await _browser.Save();
        await _browser.AssertStored("config/a", "typed");
        await Expect(_open.Nodes).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_key_that_may_not_be_read_is_not_shown_as_loading()
    {
        await Enter(node.ReadKey);
        await _browser.Browse("config/");

        await _browser.Visit("#prefix=config/&key=secret");

        await Expect(Page.Locator("#value-lost")).ToContainTextAsync("Cannot read this key");
        await Expect(Page.Locator("#value-facts")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_revoked_key_is_asked_for_again_and_edits_are_kept()
    {
        await Enter(node.WriteKey);
        await EditArrivingKey("shop/");
        await _browser.Save();
        await _browser.Content.FillAsync("unsaved");

        node.Folder.RemoveKey("shop");
        await Expect(Prompt).ToContainTextAsync("revoked");
        Assert.Equal(0, await Page.EvaluateAsync<int>("sessionStorage.length"));
        await Enter(node.Folder.AdminKey);

        await Expect(_browser.State).ToContainTextAsync("Live:");
        await _browser.Save();
        await _browser.AssertStored("shop/a", "unsaved");
    }

    [Fact]
    public async Task A_link_outlasts_signing_in_and_a_folder_above_the_key_s_prefix_is_refused()
    {
        const string Link = "#prefix=config/linked/&key=config/linked/k";
        await _browser.PutAll("config/linked/k");
        await _browser.Visit(Link);
        await Page.ReloadAsync();

        await Enter(node.ReadKey);

        await Expect(_browser.Content).ToHaveValueAsync("config/linked/k");
        await Expect(_browser.Keys).ToHaveTextAsync(["config/linked/k"]);
        await Expect(_browser.OpenKey).ToBeFocusedAsync();
        Assert.Equal($"{node.Url}{Link}", Page.Url);
        Assert.DoesNotContain(node.ReadKey, await Page.EvaluateAsync<string>("JSON.stringify(history.state)"));

        await _browser.Crumbs.First.ClickAsync();
        await Expect(_browser.State).ToContainTextAsync("may read \"config/\"");
        await Expect(_browser.Keys).ToHaveCountAsync(0);
        await Page.GoBackAsync();
        await Expect(_browser.Keys).ToHaveTextAsync(["config/linked/k"]);
        await Expect(_browser.State).ToContainTextAsync("Live:");
    }

    private async Task Enter(string key)
    {
        await Prompt.Locator("input").FillAsync(key);
        await _browser.Press("Enter");
    }

    private async Task EditArrivingKey(string prefix)
    {
        await _browser.Browse(prefix);
        await Expect(_browser.State).ToContainTextAsync("Live:");
        await _browser.Put(prefix + "a", "stored");
        await _browser.Open(prefix + "a");
        await _browser.Content.FillAsync("typed");
    }

    public sealed class SecuredNode : RingFixture
    {
        public SecuredNode()
            : base(new() { Nodes = 1, IsSecure = true, JoinsCluster = false })
        {
            MonitorKey = Folder.AddKey("dashboard", "monitor = true");
            ReadKey = Folder.AddKey("reader", "read = [\"config/\"]");
            WriteKey = Folder.AddKey("shop", "write = [\"shop/\"]");
        }

        public Uri Url => Urls[0];

        public string MonitorKey { get; }

        public string ReadKey { get; }

        public string WriteKey { get; }

        internal TestSecureFolder Folder => Cluster.Secure!;
    }
}
