using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The key browser of an open page, and another client that uses a different node.</summary>
internal sealed class KeyBrowser : IAsyncDisposable
{
    public KeyBrowser(WatchedPage open, Uri otherNode)
        : this(open, new HttpClient { BaseAddress = otherNode })
    {
    }

    public KeyBrowser(WatchedPage open, HttpClient other)
    {
        Tab = open;
        Other = other;
    }

    public HttpClient Other { get; }

    public WatchedPage Tab { get; }

    public IPage Page => Tab.Page;

    public ILocator Keys => Page.Locator("#keys .key");

    public ILocator Folders => Page.Locator("#keys .folder .key");

    public ILocator Crumbs => Page.Locator("#crumbs a");

    public ILocator Flat => Page.GetByLabel("All keys, without folders");

    public ILocator OpenKey => Page.Locator("#open-key");

    public ILocator State => Page.Locator("#watch-state");

    public ILocator Content => Page.GetByLabel("Content");

    public ILocator Status => Page.Locator("#editor-status");

    public ILocator Conflict => Page.Locator("#conflict");

    public ILocator Facts => Page.Locator("#value-facts");

    public ILocator Filter => Page.GetByLabel("Filter this folder");

    public ILocator NoKeys => Page.Locator("#no-keys");

    public ILocator Dialog => Page.GetByRole(AriaRole.Dialog);

    public ILocator NewName => Page.Locator("[name=keyName]");

    public ILocator NewText => Page.Locator("[name=keyValue]");

    public ILocator View(string name) => Page.GetByRole(AriaRole.Radio, new() { Name = name });

    /// <summary>Types into the editor.</summary>
    public async Task Type(string text, string inPlaceOf)
    {
        await Content.EvaluateAsync(
            """
            (area, old) => {
                area.focus();
                area.setSelectionRange(area.value.indexOf(old), area.value.indexOf(old) + old.length);
            }
            """, inPlaceOf);
        await Page.Keyboard.TypeAsync(text);
    }

    public async Task SignIn(string apiKey)
    {
        await Page.Locator("#api-key").FillAsync(apiKey);
        await Press("Enter");
    }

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

    public ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public Task Click(string button) => Button(button).ClickAsync();

    /// <param name="form">The editor, or the dialog for a new key.</param>
    public static async Task ExpireAfter(ILocator form, int amount, string unit)
    {
        await form.Locator("[name=expiry]").SelectOptionAsync("Expire after…");
        await form.GetByLabel("Time to live").FillAsync($"{amount}");
        await form.GetByLabel("Unit").SelectOptionAsync(unit);
    }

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
        (await Other.PutAsync($"{PathOf(key)}&ttl={ttl}ms", new ByteArrayContent(value))).EnsureSuccessStatusCode();

    /// <summary>Each key is its own value.</summary>
    public async Task PutAll(params string[] keys)
    {
        foreach (var some in keys.Chunk(250))
        {
            var operations = some.Select(key => new { op = "put", key, text = key });
            using var answer = await Other.PostAsJsonAsync("/v0/batch", new { operations });
            var results = (await answer.Content.ReadFromJsonAsync<JsonNode>())!["results"]!.AsArray();
            Assert.All(results, result => Assert.Equal(201, (int)result!["status"]!));
        }
    }

    /// <returns>In Unix milliseconds; null if the value never expires.</returns>
    public async Task<long?> ExpiryOf(string key) => (long?)(await Listed(key))[0]!["expiresAt"];

    /// <returns>The first page of entries.</returns>
    public async Task<JsonArray> Listed(string prefix) => (await Other.GetFromJsonAsync<JsonNode>(
        $"/v0/keys?prefix={Uri.EscapeDataString(prefix)}&limit=1000"))!["entries"]!.AsArray();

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
        return Tab.DisposeAsync();
    }

    private static string PathOf(string key) => $"/v0/entity?id={Uri.EscapeDataString(key)}";
}
