using System.Collections.Concurrent;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class KeyListTests(WebCluster cluster)
{
    [Fact]
    public async Task A_prefix_is_paged_and_edited_by_keyboard_in_a_phone_s_width()
    {
        await using var browser = await cluster.OpenKeyBrowser(width: 360);
        string[] keys = [.. Enumerable.Range(100, 202).Select(i => $"a+b &/{i}{new string('k', 99)}")];
        await browser.PutAll(keys);

        await browser.Browse("a+b &/");
        await Expect(browser.Keys).ToHaveTextAsync(keys[..200]);
        await browser.Press([.. Enumerable.Repeat("Tab", 10), "Enter"]);
        await Expect(browser.Keys).ToHaveTextAsync(keys[200..]);
        await browser.Press("Shift+Tab", "Enter");
        await Expect(browser.Keys).ToHaveTextAsync(keys[..200]);
        await browser.Press("Shift+Tab", "ArrowDown", "Enter");
        await Expect(browser.Content).ToHaveValueAsync(keys[1]);
        await Expect(browser.Content).ToBeInViewportAsync();
        await browser.Press("Tab", "Tab", "Tab", "Control+End", "2", "Tab", "Tab", "Enter");

        await Expect(browser.Status).ToHaveTextAsync("Saved.");
        await Expect(browser.Status).ToBeInViewportAsync(new() { Ratio = 1 });
        await browser.AssertStored(keys[1], keys[1] + "2");
        Assert.Equal(360, await browser.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        await browser.Press("Escape");
        await Expect(browser.Page.Locator("#keys :focus")).ToContainTextAsync(keys[1]);
    }

    [Fact]
    public async Task A_late_report_of_the_ring_does_not_push_the_list_out_of_sight()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var hasBrowsed = new TaskCompletionSource();
        await browser.Page.RouteAsync("**/v0/cluster*", async route =>
        {
            await hasBrowsed.Task;
            await route.ContinueAsync();
        });
        await browser.Page.GotoAsync($"{cluster.Nodes[0].Url}?again");
        await browser.Browse("early/");
        await Expect(browser.NoKeys).ToHaveTextAsync("No key begins with this prefix.");

        hasBrowsed.SetResult();

        await Expect(browser.Tab.Summary).ToContainTextAsync("The ring is");
        await Expect(browser.Page.GetByLabel("Prefix")).ToBeInViewportAsync();
        await Expect(browser.State).ToContainTextAsync("Live:");
    }

    [Fact]
    public async Task Changes_by_others_arrive_as_text_also_below_a_path_prefix()
    {
        const string Markup = "<img src=x onerror=alert(1)>";
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Page.RouteAsync("**", route => route.Request.Url.Contains("/kv/")
            ? route.ContinueAsync(new() { Url = route.Request.Url.Replace("/kv/", "/") })
            : route.AbortAsync());
        await browser.Page.GotoAsync($"{cluster.Nodes[0].Url}kv/");
        await browser.Browse("live/");
        await Expect(browser.State).ToContainTextAsync("Live:");

        await browser.Put($"live/\r\n{Markup}", "first");
        await Expect(browser.Keys).ToHaveTextAsync($@"live/\r\n{Markup}");
        await browser.Keys.ClickAsync();
        await Expect(browser.Content).ToHaveValueAsync("first");
        await browser.Put($"live/\r\n{Markup}", Markup);
        await Expect(browser.Content).ToHaveValueAsync(Markup);
        await Expect(browser.Page.Locator("img")).ToHaveCountAsync(0);
        await browser.Delete($"live/\r\n{Markup}");

        await Expect(browser.Keys).ToHaveCountAsync(0);
        await Expect(browser.Status).ToContainTextAsync("was deleted");
    }

    [Fact]
    public async Task A_large_prefix_is_not_watched()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var asked = new ConcurrentQueue<string>();
        browser.Page.Request += (_, request) => asked.Enqueue(request.Url);
        await browser.PutAll([.. Enumerable.Range(0, 501).Select(i => $"large/{i}")]);

        await browser.Browse("large/");

        await Expect(browser.Keys).ToHaveCountAsync(200);
        await Expect(browser.State).ToContainTextAsync("too large");
        Assert.DoesNotContain(asked, url => url.Contains("/v0/watch?prefix=large"));
    }

    [Fact]
    public async Task A_list_that_is_out_of_sight_ends_its_watch_and_catches_up_afterwards()
    {
        await using var browser = await cluster.OpenKeyBrowser(width: 360);
        await Expect(browser.Tab.Nodes).ToHaveCountAsync(3);
        await browser.Browse("unseen/");
        await Expect(browser.State).ToContainTextAsync("Live:");
        var isEnded = new TaskCompletionSource();
        browser.Page.RequestFailed += (_, request) =>
        {
            if (request.Url.Contains("/v0/watch?prefix=unseen"))
                isEnded.TrySetResult();
        };

        await browser.Page.EvaluateAsync("scrollTo(0, 0)");
        await isEnded.Task.WaitAsync(Eventually.Patience);
        await browser.PutAll("unseen/k");
        await browser.Page.Locator("#to-browser").ClickAsync();

        await Expect(browser.Keys).ToHaveTextAsync(["unseen/k"]);
    }
}
