using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>A JSON value stays JSON, in its own layout, whichever views an edit goes through.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class JsonEditingTests(WebCluster cluster)
{
    [Theory]
    [InlineData("Text", "x", "1")]
    [InlineData("Hex", "78", "31")]
    public async Task Broken_JSON_is_saved_only_after_a_question(string view, string typed, string inPlaceOf)
    {
        await using var browser = await Open($"broken/{view}", """{"a":1}""");
        await browser.View(view).ClickAsync();
        await browser.Type(typed, inPlaceOf);
        browser.Tab.Confirms = false;

        await browser.Click("Save");

        await Expect(browser.Status).ToHaveTextAsync("Not saved: the value is no longer JSON.");
        await browser.AssertStored($"broken/{view}", """{"a":1}""");
        browser.Tab.Confirms = true;
        await browser.Save();
        await browser.AssertStored($"broken/{view}", """{"a":x}""");
    }

    [Fact]
    public async Task A_detour_through_the_Text_view_stores_no_indentation()
    {
        const string Compact = """{"a":[7,2],"b":{"c":"x, y: z"},"d":[": e"]}""";
        (string Stored, string Intact, string Broken)[] slips =
        [
            (Compact, "7", "7x"),
            (Compact, "],", "]"),
            (Compact, "\"x, y", "x, y"),
            (Compact, "z\"", "z"),
            (Compact, "\"b\"", "b\""),
            ("""{"a": [7, 2], "b": null}""" + "\r\n", "null", "nul"),
        ];
        await using var browser = await cluster.OpenKeyBrowser();

        foreach (var (i, (stored, intact, broken)) in slips.Index())
        {
            await browser.Put($"detour/{i}", stored.Replace('2', '3'));
            await browser.Visit($"#key=detour/{i}");
            await Expect(browser.Content).ToBeEnabledAsync();
            await browser.Type("2", inPlaceOf: "3");
            await browser.Type(broken, inPlaceOf: intact);
            await browser.View("Text").ClickAsync();
            await browser.Type(intact, inPlaceOf: broken);
            await browser.Save();
            await browser.AssertStored($"detour/{i}", stored);
        }

        Assert.Empty(browser.Tab.Questions);
    }

    [Theory]
    [InlineData("yaml", "a:\n  b: 1,\n  \"c\": 2")]
    [InlineData("string", "{\n  \"a\": \"one,\n  two\"\n}")]
    public async Task The_user_s_own_line_breaks_reach_the_Text_view(string name, string typed)
    {
        await using var browser = await Open($"own/{name}", """{"a":1}""");
        await browser.Content.FillAsync(typed);

        await browser.View("Text").ClickAsync();

        await Expect(browser.Content).ToHaveValueAsync(typed);
    }

    private async Task<KeyBrowser> Open(string key, string value)
    {
        var browser = await cluster.OpenKeyBrowser();
        await browser.Put(key, value);
        await browser.Visit($"#key={key}");
        await Expect(browser.View("JSON")).ToBeCheckedAsync();
        return browser;
    }
}
