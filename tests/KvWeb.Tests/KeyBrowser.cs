using System.Net;
using System.Text;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The key browser of an open page, and another client that uses a different node.</summary>
internal sealed class KeyBrowser : IAsyncDisposable
{
    private readonly WatchedPage _open;

    public KeyBrowser(WatchedPage open, Uri otherNode)
        : this(open, new HttpClient { BaseAddress = otherNode })
    {
    }

    public KeyBrowser(WatchedPage open, HttpClient other)
    {
        _open = open;
        Other = other;
        Page.Dialog += async (_, dialog) => await (Confirms ? dialog.AcceptAsync() : dialog.DismissAsync());
    }

    public HttpClient Other { get; }

    /// <summary>The user's answer to the page's questions.</summary>
    public bool Confirms { get; set; } = true;

    public IPage Page => _open.Page;

    public ILocator Keys => Page.Locator("#keys .key");

    public ILocator Folders => Page.Locator("#keys .folder .key");

    public ILocator Crumbs => Page.Locator("#crumbs a");

    public ILocator Flat => Page.GetByLabel("All keys, without folders");

    public ILocator OpenKey => Page.Locator("#open-key");

    public ILocator State => Page.Locator("#watch-state");

    public ILocator Content => Page.GetByLabel("Content");

    public ILocator Status => Page.Locator("#editor-status");

    public ILocator Conflict => Page.Locator("#conflict");

    public async Task Browse(string prefix)
    {
        await Page.GetByLabel("Prefix").FillAsync(prefix);
        await Press("Enter");
    }

    public async Task Open(string key)
    {
        await Keys.GetByText(key, new() { Exact = true }).ClickAsync();
        await Expect(Content).ToBeEnabledAsync();
    }

    public Task Enter(string folder) => Folders.GetByText(folder, new() { Exact = true }).ClickAsync();

    /// <summary>Pastes a link into the open tab, which does not load the page again.</summary>
    public Task Visit(string fragment) => Page.GotoAsync(Page.Url.Split('#')[0] + fragment);

    public Task<string> Fragment() => Page.EvaluateAsync<string>("location.hash");

    public Task Click(string button) =>
        Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    public async Task Press(params string[] keys)
    {
        foreach (var key in keys)
            await Page.Keyboard.PressAsync(key);
    }

    public async Task Save()
    {
        await Content.PressAsync("Control+Enter");
        await Expect(Status).ToHaveTextAsync("Saved.");
    }

    public Task Put(string key, string value, long ttl = 0) => Put(key, Encoding.UTF8.GetBytes(value), ttl);

    public async Task Put(string key, byte[] value, long ttl = 0) =>
        (await Other.PutAsync($"{PathOf(key)}&ttl={ttl}", new ByteArrayContent(value))).EnsureSuccessStatusCode();

    /// <summary>Each key is its own value.</summary>
    public Task PutAll(params string[] keys) => Task.WhenAll(keys.Select(key => Put(key, key)));

    public async Task Delete(string key) => (await Other.DeleteAsync(PathOf(key))).EnsureSuccessStatusCode();

    /// <returns>Null if the key has no value.</returns>
    public async Task<byte[]?> Get(string key)
    {
        using var answer = await Other.GetAsync(PathOf(key));
        return answer.StatusCode == HttpStatusCode.NotFound
            ? null
            : await answer.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
    }

    public async Task AssertStored(string key, string value) =>
        Assert.Equal(Encoding.UTF8.GetBytes(value), await Get(key));

    public ValueTask DisposeAsync()
    {
        Other.Dispose();
        return _open.DisposeAsync();
    }

    private static string PathOf(string key) => $"/v0/entity?id={Uri.EscapeDataString(key)}";
}
