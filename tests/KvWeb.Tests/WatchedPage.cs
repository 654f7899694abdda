using System.Collections.Concurrent;

namespace KvWeb.Tests;

/// <summary>An open page; when it is closed, it must have had no error and have asked nobody but its node.</summary>
internal sealed class WatchedPage : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _objections = new();

    public WatchedPage(IPage page, Uri node)
    {
        Page = page;
        page.Dialog += async (_, dialog) =>
        {
            Questions.Enqueue(dialog.Message);
            await (Confirms ? dialog.AcceptAsync() : dialog.DismissAsync());
        };
        page.PageError += (_, error) => _objections.Enqueue(error);
        page.Console += (_, message) =>
        {
            // The browser notes each status from 400 on, and each refused connection: the page shows them to its user.
            if (message.Type is "error" or "warning"
                && !message.Text.StartsWith("Failed to load resource", StringComparison.Ordinal))
                _objections.Enqueue(message.Text);
        };
        page.Request += (_, request) =>
        {
            if (new Uri(request.Url).Authority != node.Authority)
                _objections.Enqueue($"the page has asked {request.Url}");
        };
    }

    public IPage Page { get; }

    /// <summary>The user's answer to the page's questions.</summary>
    public bool Confirms { get; set; } = true;

    public ConcurrentQueue<string> Questions { get; } = new();

    public ILocator Summary => Page.Locator("#summary");

    public ILocator Reasons => Page.Locator("#reasons li");

    public ILocator Nodes => Page.Locator("#nodes .node");

    public ILocator Replicas => Page.Locator("#replicas li");

    public ILocator Status => Page.Locator("#status");

    public ILocator Answer => Page.Locator("#answer");

    /// <summary>What was read, as it is shown.</summary>
    public ILocator Value => Page.GetByLabel("Value", new() { Exact = true });

    public ILocator Notice => Page.Locator("#notice");

    public ILocator NodeAt(Node node) => Nodes.Filter(new()
    {
        Has = Page.Locator("h3", new() { HasText = $"127.0.0.1:{node.RemotePort}" }),
    });

    /// <summary>Sends a request with the form.</summary>
    public async Task Send(string method, string key, string value = "")
    {
        await Page.GetByLabel("Key", new() { Exact = true }).FillAsync(key);
        if (method == "PUT")
            await Page.GetByLabel("Value, for PUT").FillAsync(value);
        await Page.GetByRole(AriaRole.Button, new() { Name = method, Exact = true }).ClickAsync();
    }

    /// <summary>Holds back the next matching request. The function lets it go, and waits for its response.</summary>
    public async Task<Func<Task>> Delay(string method, string urlPart)
    {
        var (held, isLetGo) = (new TaskCompletionSource<IRequest>(), new TaskCompletionSource());
        await Page.RouteAsync(url => url.Contains(urlPart, StringComparison.Ordinal), async route =>
        {
            if (route.Request.Method == method && held.TrySetResult(route.Request))
                await isLetGo.Task;
            await route.FallbackAsync();
        });
        return async () =>
        {
            var request = await held.Task.WaitAsync(Eventually.Patience);
            isLetGo.SetResult();
            await request.ResponseAsync().WaitAsync(Eventually.Patience);
        };
    }

    /// <summary>All that the page holds, including hidden elements and the text in fields.</summary>
    public Task<string> Everything() => Page.EvaluateAsync<string>(
        """
        document.documentElement.outerHTML
            + [...document.querySelectorAll('input, textarea')].map(field => field.value).join()
        """);

    public async ValueTask DisposeAsync()
    {
        await Page.CloseAsync();
        Assert.Empty(_objections);
    }
}
