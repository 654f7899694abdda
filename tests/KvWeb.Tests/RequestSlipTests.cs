using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>"Send a request" destroys nothing without asking, and claims nothing that it has not done.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class RequestSlipTests(WebCluster cluster)
{
    [Fact]
    public async Task A_PUT_after_a_GET_asks_before_it_empties_the_value_and_removes_the_expiry()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var tab = browser.Tab;
        await browser.Put("slip/put", "value", ttl: 3_600_000);
        await tab.Send("GET", "slip/put");
        await Expect(tab.Answer).ToContainTextAsync("Kv-Expires-At");

        tab.Confirms = false;
        await browser.Click("PUT");

        await Expect(tab.Status).ToHaveTextAsync("PUT was not sent.");
        Assert.Matches("(?s)^Replace .*slip/put.* with an empty value.*no longer expire", Assert.Single(tab.Questions));
        await browser.AssertStored("slip/put", "value");

        tab.Confirms = true;
        await browser.Click("PUT");
        await Expect(tab.Status).ToContainTextAsync("201 Created");
        await browser.AssertStored("slip/put", "");
    }

    [Fact]
    public async Task A_PUT_of_a_new_key_needs_no_question_unless_the_key_cannot_be_read()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var tab = browser.Tab;
        tab.Confirms = false;

        await tab.Send("PUT", "slip/new", "value");
        await Expect(tab.Status).ToContainTextAsync("201 Created");
        await tab.Page.RouteAsync("**/v0/entity?*", route => route.AbortAsync(), new() { Times = 1 });
        await tab.Send("PUT", "slip/unread", "value");

        await Expect(tab.Status).ToHaveTextAsync("PUT was not sent.");
        Assert.Contains("cannot be read", Assert.Single(tab.Questions));
    }

    [Fact]
    public async Task A_DELETE_asks_first()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("slip/delete", "value");
        browser.Tab.Confirms = false;

        await browser.Tab.Send("DELETE", "slip/delete");

        await Expect(browser.Tab.Status).ToHaveTextAsync("DELETE was not sent.");
        Assert.StartsWith("Delete the key \"slip/delete\"?", Assert.Single(browser.Tab.Questions));
        await browser.AssertStored("slip/delete", "value");
    }

    [Fact]
    public async Task A_slow_response_does_not_replace_a_newer_one()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var tab = browser.Tab;
        await browser.PutAll("slow", "quick");
        var answer = await tab.Delay("GET", "/v0/entity?id=slow");
        await tab.Send("GET", "slow");
        await tab.Send("GET", "quick");
        await Expect(tab.Value).ToHaveTextAsync("quick");
        var tag = await tab.Page.Locator("[name=etag]").InputValueAsync();

        await answer();

        // By the page's next report, it has handled the response.
        await tab.Page.WaitForResponseAsync("**/v0/cluster*");
        await Expect(tab.Value).ToHaveTextAsync("quick");
        await Expect(tab.Page.Locator("#replicas")).ToContainTextAsync("Key quick");
        await Expect(tab.Page.Locator("[name=etag]")).ToHaveValueAsync(tag);
    }

    [Theory]
    [InlineData("GET", "was not sent", false)]
    [InlineData("PUT", "got 201 Created", true)]
    public async Task A_write_that_a_newer_request_overtakes_gets_a_note(string slow, string outcome, bool isStored)
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var (tab, key) = (browser.Tab, $"overtaken-{slow}");
        var answer = await tab.Delay(slow, $"/v0/entity?id={key}");
        await tab.Page.RunAndWaitForRequestAsync(
            () => tab.Send("PUT", key, "value"), request => request.Method == slow && request.Url.Contains(key));
        await tab.Send("GET", "slip/none");
        await Expect(tab.Status).ToContainTextAsync("404 Not Found");

        await answer();

        await Expect(tab.Page.Locator("#earlier")).ToHaveTextAsync($"The earlier PUT of \"{key}\" {outcome}.");
        await Expect(tab.Status).ToContainTextAsync("404 Not Found");
        Assert.Equal(isStored, await browser.Get(key) is not null);
    }

    [Theory]
    [InlineData("tmp/sub/")]
    [InlineData("tmp/sub")]
    public async Task A_DELETE_of_a_folder_says_that_its_keys_stay_and_leads_to_them(string key)
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.PutAll("tmp/sub/a", "tmp/sub/b");

        await browser.Tab.Send("DELETE", key);

        await Expect(browser.Tab.Answer).ToContainTextAsync("Any keys in the folder tmp/sub/ are still there.");
        await browser.Tab.Answer.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(browser.Keys).ToHaveTextAsync(["tmp/sub/a", "tmp/sub/b"]);
        await Expect(browser.Button("Delete folder")).ToBeInViewportAsync();
    }
}
