using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class EditorTests(WebCluster cluster)
{
    [Fact]
    public async Task Saving_changes_only_what_was_typed_and_keeps_the_expiry()
    {
        (string View, string Value)[] texts =
        [
            ("Text", "\ufeffa\u00a07\u00a0\r\nb \r\n"),
            ("Text", "\ra7\r"),
            ("JSON", """{"b":7,"1":99999999999999999999,"b":[1.0,{},"\u00e9\", :"]}""" + "\r\n"),
            ("JSON", """{"a": [7, 1e3]}"""),
            ("JSON", "{\r\n\t\"a\" : 7\r\n}"),
        ];
        await using var browser = await cluster.OpenKeyBrowser();
        await Task.WhenAll(texts.Select((text, i) => browser.Put($"exact/{i}", text.Value, ttl: 3_600_000)));
        var expiry = await browser.ExpiryOf("exact/0");
        await browser.Browse("exact/");

        foreach (var (i, (view, value)) in texts.Index())
        {
            await browser.Open($"exact/{i}");
            await Expect(browser.View(view)).ToBeCheckedAsync();
            await browser.Type("8", inPlaceOf: "7");
            await browser.Save();
            await browser.AssertStored($"exact/{i}", value.Replace('7', '8'));
        }

        Assert.Equal(expiry, await browser.ExpiryOf("exact/0"));
    }

    [Fact]
    public async Task Undo_brings_back_nothing_of_another_key()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.PutAll("undo/secret", "undo/other");
        await browser.Browse("undo/");
        await browser.Open("undo/secret");
        await browser.Content.PressAsync("Control+A");
        await browser.Press("Delete", "x");
        await browser.Save();

        await browser.Open("undo/other");
        await Expect(browser.Content).ToHaveValueAsync("undo/other");
        await browser.Content.FocusAsync();
        await browser.Press("Control+Z", "Control+Z");

        await Expect(browser.Content).ToHaveValueAsync("undo/other");
    }

    [Fact]
    public async Task A_value_is_saved_twice_behind_a_proxy_that_weakens_tags()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Page.RouteAsync(url => url.Contains("/v0/entity?", StringComparison.Ordinal), async route =>
        {
            var answer = await route.FetchAsync();
            var headers = new Dictionary<string, string>(answer.Headers) { ["etag"] = $"W/{answer.Headers["etag"]}" };
            await route.FulfillAsync(new() { Response = answer, Headers = headers });
        });
        await browser.Put("weak/k", "first");
        await browser.Browse("weak/");
        await browser.Open("weak/k");

        foreach (var value in (string[])["second", "third"])
        {
            await browser.Content.FillAsync(value);
            await browser.Save();
            await browser.AssertStored("weak/k", value);
        }
    }

    [Fact]
    public async Task Binary_values_and_mixed_line_endings_are_edited_only_as_hex()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("hex/binary", [0, 13, 254]);
        await browser.Put("hex/mixed", "a\r\nb\n");
        await browser.Browse("hex/");

        await browser.Open("hex/binary");
        await browser.View("Text").ClickAsync();
        await Expect(browser.View("Hex")).ToBeCheckedAsync();
        await browser.Type("F", inPlaceOf: "fe");
        await browser.Press("Control+Enter");
        await Expect(browser.Status).ToContainTextAsync("Line 1 has a stray “F”");
        await browser.Press("f");
        await browser.Save();
        Assert.Equal([0, 13, 255], await browser.Get("hex/binary"));

        await browser.Open("hex/mixed");
        await Expect(browser.Content).Not.ToBeEditableAsync();
        await browser.View("Hex").ClickAsync();
        await browser.Type("63", inPlaceOf: "62");
        await browser.View("Text").ClickAsync();
        await browser.Save();
        await browser.AssertStored("hex/mixed", "a\r\nc\n");
    }

    [Fact]
    public async Task A_conflict_loses_neither_the_typing_nor_the_other_write()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("conflict", "first");
        await browser.Browse("conflict");
        await browser.Open("conflict");
        await browser.Content.FillAsync("mine");
        // The other write comes so late that only If-Match can notice it.
        await browser.Page.RouteAsync(url => url.Contains("&keepExpiry="), async route =>
        {
            await browser.Put("conflict", "<b>theirs</b>");
            await route.ContinueAsync();
        }, new() { Times = 1 });

        await browser.Click("Save");
        await Expect(browser.Status).ToContainTextAsync("Not saved: the key has changed");
        await Expect(browser.Conflict).ToContainTextAsync("<b>theirs</b>");
        await browser.Click("Delete");
        await Expect(browser.Status).ToContainTextAsync("Not deleted");
        await browser.AssertStored("conflict", "<b>theirs</b>");
        browser.Tab.Confirms = false;
        await browser.Click("Close");
        await browser.Click("Save mine anyway");
        await Expect(browser.Status).ToHaveTextAsync("Saved.");
        await browser.AssertStored("conflict", "mine");

        await browser.Content.FillAsync("unwanted");
        await browser.Put("conflict", "last");
        await browser.Click("Discard mine");
        await Expect(browser.Content).ToHaveValueAsync("last");
        browser.Tab.Confirms = true;
        await browser.Click("Delete");
        await Expect(browser.Keys).ToHaveCountAsync(0);
        Assert.Null(await browser.Get("conflict"));
    }

    [Fact]
    public async Task Save_creates_a_key_again_that_was_deleted_during_the_edit()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("revived", "first");
        await browser.Visit("#key=revived");
        await browser.Content.FillAsync("mine");
        await browser.Delete("revived");
        await Expect(browser.Conflict).ToContainTextAsync("Saving creates it again");

        await browser.Save();

        await browser.AssertStored("revived", "mine");
        await Expect(browser.Conflict).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Save_no_longer_offers_to_create_a_key_that_somebody_else_has_created()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Visit("#key=overtaken");
        await Expect(browser.Facts).ToContainTextAsync("Saving creates it");
        await browser.Content.FillAsync("mine");

        await browser.Put("overtaken", "theirs");

        await Expect(browser.Conflict).ToContainTextAsync("theirs");
        await Expect(browser.Facts).ToHaveTextAsync("This key had no value when you began to edit it.");
    }

    [Fact]
    public async Task What_is_typed_during_a_save_is_shown_as_unsaved()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("typing", "first");
        await browser.Visit("#key=typing");
        await Expect(browser.Content).ToHaveValueAsync("first");
        await browser.Content.FillAsync("second");
        await Expect(browser.Status).ToHaveTextAsync("You have unsaved edits.");
        var hasTyped = new TaskCompletionSource();
        await browser.Page.RouteAsync(url => url.Contains("&keepExpiry="), async route =>
        {
            await hasTyped.Task;
            await route.ContinueAsync();
        }, new() { Times = 1 });

        await browser.Content.PressAsync("Control+Enter");
        await browser.Content.FillAsync("third");
        await Expect(browser.Status).ToHaveTextAsync("Saving…");
        hasTyped.SetResult();

        await Expect(browser.Status)
            .ToHaveTextAsync("Saved, but not what you have typed since. You have unsaved edits.");
        await browser.AssertStored("typing", "second");
        await browser.Save();
        await browser.AssertStored("typing", "third");
    }

    [Fact]
    public async Task A_conflict_shows_what_has_changed_at_both_ends_of_long_JSON()
    {
        var fields = string.Join(',', Enumerable.Range(0, 300).Select(i => $"\"field{i}\":\"value-of-{i}\""));
        await using var browser = await Conflict(
            "long/json", $$"""{"first":1,{{fields}},"last":"old"}""", $$"""{"first":2,{{fields}},"last":"new"}""");

        await Expect(browser.Conflict.Locator("del")).ToHaveTextAsync(["− \"first\": 1,", "− \"last\": \"old\""]);
        await Expect(browser.Conflict.Locator("ins")).ToHaveTextAsync(["+ \"first\": 2,", "+ \"last\": \"new\""]);
        await Expect(browser.Conflict).ToContainTextAsync("296 unchanged lines");
        await browser.Page.GetByText("Their whole value").ClickAsync();
        await Expect(browser.Page.GetByLabel("Their value"))
            .ToContainTextAsync("\"value-of-299\", \"last\": \"new\" }");
    }

    [Fact]
    public async Task A_conflict_points_out_the_change_in_one_long_line()
    {
        var line = new string('x', 7000);
        await using var browser = await Conflict("long/line", $"{line}😀{line}", $"{line}😁{line}");

        await Expect(browser.Conflict.Locator("mark")).ToHaveTextAsync(["😀", "😁"]);
        await Expect(browser.Conflict.Locator("ins")).ToHaveTextAsync($"+ …{line[..60]}😁{line[..60]}…");
    }

    private async Task<KeyBrowser> Conflict(string key, string stored, string theirs)
    {
        var browser = await cluster.OpenKeyBrowser();
        await browser.Put(key, stored);
        await browser.Visit($"#key={key}");
        await browser.Content.FillAsync("{}");
        await browser.Put(key, theirs);
        return browser;
    }
}
