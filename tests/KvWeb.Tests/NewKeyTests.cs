using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class NewKeyTests(WebCluster cluster)
{
    [Fact]
    public async Task A_key_is_created_by_keyboard_in_the_open_folder_and_then_shown()
    {
        await using var browser = await cluster.OpenKeyBrowser(width: 360);
        await browser.Browse("made/");

        await browser.Button("New key").PressAsync("Enter");
        await Expect(browser.Dialog).ToContainTextAsync("New key in made/");
        await browser.Page.Keyboard.TypeAsync("db/host");
        await browser.Press("Tab");
        await browser.Page.Keyboard.TypeAsync("localhost");
        await browser.Press("Control+Enter");

        await Expect(browser.OpenKey).ToBeFocusedAsync();
        await Expect(browser.Content).ToHaveValueAsync("localhost");
        await Expect(browser.Keys).ToHaveTextAsync(["made/db/host"]);
        await browser.AssertStored("made/db/host", "localhost");
        Assert.Null(await browser.ExpiryOf("made/db/host"));
    }

    [Fact]
    public async Task An_existing_key_is_never_replaced_and_what_was_typed_is_kept()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        var (name, value) = (browser.Dialog.GetByLabel("Name"), browser.Dialog.GetByLabel("Text to store"));
        await browser.Browse("taken/");
        await browser.Click("New key");
        await name.FillAsync("a");
        await value.FillAsync("mine");
        await browser.Put("taken/a", "theirs");

        await browser.Click("Create");
        await Expect(browser.Dialog).ToContainTextAsync("Not created: this key exists already");
        await browser.AssertStored("taken/a", "theirs");

        await browser.Press("Escape");
        await browser.Click("New key");
        await name.FillAsync("b");
        await KeyBrowser.ExpireAfter(browser.Dialog, 5, "hours");
        await browser.Click("Create");
        await Expect(browser.Keys).ToHaveTextAsync(["taken/a", "taken/b"]);
        await browser.AssertStored("taken/b", "mine");
        Assert.NotNull(await browser.ExpiryOf("taken/b"));
    }

    [Fact]
    public async Task The_whole_key_is_shown_with_its_folder_and_its_invisible_characters()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Browse("preview/");
        await browser.Click("New key");

        await browser.NewName.FillAsync("preview/a ");

        await Expect(browser.Dialog).ToContainTextAsync("Whole key: preview/preview/aU+0020");
    }

    [Fact]
    public async Task The_next_key_does_not_get_a_cancelled_expiry()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Browse("cancelled/");
        await browser.Click("New key");
        await KeyBrowser.ExpireAfter(browser.Dialog, 5, "hours");
        await browser.Click("Cancel");

        await browser.Click("New key");
        await browser.NewName.FillAsync("k");
        await browser.Click("Create");

        await Expect(browser.OpenKey).ToHaveTextAsync("cancelled/k");
        Assert.Null(await browser.ExpiryOf("cancelled/k"));
    }

    [Fact]
    public async Task A_failure_is_shown_however_often_Escape_was_pressed_meanwhile()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.Put("escaped/k", "theirs");
        await browser.Browse("escaped/");
        var answer = await browser.Tab.Delay("PUT", "/v0/entity");
        await browser.Click("New key");
        await browser.Page.Keyboard.TypeAsync("k\n");

        await browser.Press("Escape", "Escape", "Escape");
        await answer();

        await Expect(browser.Page.GetByText("Not created: this key exists already")).ToBeVisibleAsync();
        await browser.Press("Escape");
        await Expect(browser.Dialog).ToBeHiddenAsync();
    }

    [Fact]
    public async Task An_empty_store_says_how_to_begin_and_its_first_key_appears_unasked()
    {
        using var ring = await Cluster.Start(1);
        await using var browser = new KeyBrowser(await cluster.Open(ring[0].Url), ring[0].Url);

        await Expect(browser.NoKeys).ToContainTextAsync("The store is empty. Choose New key");
        await browser.Click("New key");
        await browser.Page.Keyboard.TypeAsync("greeting\n");
        await Expect(browser.OpenKey).ToHaveTextAsync("greeting");

        await browser.Page.GotoAsync($"{ring[0].Url}");
        await Expect(browser.Keys).ToHaveTextAsync(["greeting"]);
        Assert.Equal("", await browser.Fragment());
    }
}
