using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class ExpiryTests(WebCluster cluster)
{
    private const long Day = 86_400_000;

    [Fact]
    public async Task The_editor_shows_sets_and_removes_an_expiry_and_leaves_the_value()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var editor = browser.Page.Locator("#editor");
        await browser.Put("expiry/set", "value");
        await browser.Visit("#key=expiry/set");
        await Expect(browser.Facts).ToContainTextAsync("never expires");

        var before = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        await KeyBrowser.ExpireAfter(editor, 2, "days");
        await Expect(browser.Status).ToHaveTextAsync("You have unsaved edits.");
        await browser.Save();
        await Expect(browser.Facts).ToContainTextAsync("· expires ");
        var expiry = await browser.ExpiryOf("expiry/set");
        Assert.InRange(expiry ?? 0, before + Day, before + 3 * Day);

        await browser.Click("Save");
        await Expect(browser.Status).ToHaveTextAsync("No changes to save.");
        await editor.Locator("[name=expiry]").SelectOptionAsync("Never expire");
        await browser.Click("Save");
        await Expect(browser.Status).ToHaveTextAsync("Saved. The key will no longer expire.");
        await Expect(browser.Facts).ToContainTextAsync("never expires");
        Assert.Null(await browser.ExpiryOf("expiry/set"));
        await browser.AssertStored("expiry/set", "value");
    }

    [Fact]
    public async Task A_new_expiry_does_not_undo_a_change_by_somebody_else()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("expiry/shared", "first");
        await browser.Visit("#key=expiry/shared");
        await KeyBrowser.ExpireAfter(browser.Page.Locator("#editor"), 1, "days");

        await browser.Put("expiry/shared", "theirs");
        await Expect(browser.Content).ToHaveValueAsync("theirs");
        await browser.Save();

        await browser.AssertStored("expiry/shared", "theirs");
        Assert.NotNull(await browser.ExpiryOf("expiry/shared"));
    }

    [Fact]
    public async Task An_expiry_is_not_called_saved_because_somebody_else_has_stored_the_same_text()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("expiry/same", "first");
        await browser.Visit("#key=expiry/same");
        await browser.Content.FillAsync("same");
        await KeyBrowser.ExpireAfter(browser.Page.Locator("#editor"), 1, "days");

        await browser.Put("expiry/same", "same");

        await Expect(browser.Status)
            .ToHaveTextAsync("The stored value now matches your edits. Save to set the expiry that you have chosen.");
        await browser.Save();
        Assert.NotNull(await browser.ExpiryOf("expiry/same"));
    }

    [Fact]
    public async Task Saving_a_key_that_has_expired_meanwhile_says_that_it_will_no_longer_expire()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("expiry/late", "first", ttl: Day);
        await browser.Visit("#key=expiry/late");
        await browser.Content.FillAsync("mine");

        (await browser.Other.PatchAsync("/v0/entity?id=expiry/late&ttl=1ms", null)).EnsureSuccessStatusCode();
        await Expect(browser.Conflict).ToContainTextAsync("it will no longer expire unless you choose an expiry");
        await browser.Click("Save mine anyway");

        await Expect(browser.Status).ToHaveTextAsync("Saved. The key will no longer expire.");
        await browser.AssertStored("expiry/late", "mine");
    }

    [Fact]
    public async Task An_expired_key_leaves_the_list()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("expiring/folder/k", "", ttl: Day);
        await browser.Browse("expiring/");
        await Expect(browser.Folders).ToHaveCountAsync(1);
        await Expect(browser.State).ToContainTextAsync("Live:");

        await browser.Put("expiring/folder/k", "", ttl: 1500);

        await Expect(browser.NoKeys).ToHaveTextAsync("No key begins with this prefix.");
    }
}
