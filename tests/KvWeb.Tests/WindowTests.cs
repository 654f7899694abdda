using System.Collections.Concurrent;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>Several windows of one browser share its six connections to a node.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class WindowTests(WebCluster cluster)
{
    [Fact]
    public async Task Only_one_window_holds_connections_and_all_of_them_follow_changes()
    {
        await using var context = await cluster.Browser.NewContextAsync();
        var held = new ConcurrentDictionary<IRequest, bool>();
        context.Request += (_, request) =>
        {
            if (request.Url.Contains("/v0/watch?") && !request.Url.EndsWith("&wait=0", StringComparison.Ordinal))
                held[request] = true;
        };
        context.RequestFinished += (_, request) => held.TryRemove(request, out var _);
        context.RequestFailed += (_, request) => held.TryRemove(request, out var _);
        await using var first = await Open(context);
        await using var second = await Open(context);
        await using var third = await Open(context);

        await first.Put("windows/k", "changed");
        await first.Put("windows/new", "");

        foreach (var window in (KeyBrowser[])[first, second, third])
        {
            await Expect(window.Content).ToHaveValueAsync("changed");
            await Expect(window.Keys).ToHaveTextAsync(["windows/k", "windows/new"]);
        }

        await Eventually.Holds(() => held.Count == 2, "the windows hold only two connections");
        await Expect(first.State).ToContainTextAsync("Another window is live");
        await first.Page.EvaluateAsync("dispatchEvent(new Event('focus'))");
        await Expect(first.State).ToContainTextAsync("Live:");
        await Expect(third.State).ToContainTextAsync("Another window is live");
    }

    [Fact]
    public async Task A_window_is_live_again_when_the_other_has_left()
    {
        await using var context = await cluster.Browser.NewContextAsync();
        await using var first = await Open(context);
        await using var second = await Open(context);
        await Expect(first.State).ToContainTextAsync("Another window is live");

        await second.Page.GotoAsync("about:blank");

        await Expect(first.State).ToContainTextAsync("Live:");
    }

    private async Task<KeyBrowser> Open(IBrowserContext context)
    {
        var node = cluster.Nodes[0].Url;
        var window = new KeyBrowser(new WatchedPage(await context.NewPageAsync(), node), cluster.Nodes[1].Url);
        await window.Put("windows/k", "first");
        await window.Page.GotoAsync($"{node}#key=windows/k");
        await Expect(window.State).ToContainTextAsync("Live:");
        return window;
    }
}
