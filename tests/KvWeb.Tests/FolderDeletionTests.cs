using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class FolderDeletionTests(WebCluster cluster)
{
    [Fact]
    public async Task The_question_names_the_folder_and_its_keys_and_Enter_deletes_nothing()
    {
        await using var browser = await cluster.OpenKeyBrowser(width: 360);
        await browser.PutAll("asked/old/a", "asked/old/sub/b", "asked/older", "asked/old");
        await browser.Browse("asked/old/");
        await browser.Filter.FillAsync("sub");
        await Expect(browser.Keys).ToHaveTextAsync(["asked/old/sub/"]);

        await browser.Button("Delete folder").PressAsync("Enter");
        await Expect(browser.Dialog).ToContainTextAsync("Delete the folder asked/old/ It has 2 keys");
        await Expect(browser.Dialog.GetByText("the keys that the filter hides")).ToBeVisibleAsync();
        await browser.Press("Enter");
        await Expect(browser.Dialog).ToBeHiddenAsync();
        Assert.Equal(4, (await browser.Listed("asked/")).Count);

        await browser.Press("Enter");
        await Expect(browser.Button("Delete 2 keys")).ToBeVisibleAsync();
        await browser.Press("Tab", "Enter");
        await Expect(browser.Dialog).ToContainTextAsync("Deleted 2 keys.");
        await browser.Press("Enter");
        await Expect(browser.Keys).ToHaveTextAsync(["asked/old", "asked/older"]);
        await Expect(browser.Keys.First.Locator("..")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task The_second_half_of_a_double_click_confirms_nothing()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.PutAll("twice/a", "twice/b");
        await browser.Browse("twice/");
        await browser.Click("Delete folder");

        await browser.Button("Delete 2 keys").EvaluateAsync(
            "button => button.dispatchEvent(new MouseEvent('click', { detail: 2 }))");

        await Expect(browser.Button("Delete 2 keys")).ToBeVisibleAsync();
        await browser.Press("Escape");
        await Expect(browser.Dialog).ToBeHiddenAsync();
        Assert.Equal(2, (await browser.Listed("twice/")).Count);
    }

    [Fact]
    public async Task The_outcome_is_shown_however_often_Escape_was_pressed_meanwhile()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.PutAll("fled/a", "fled/b");
        await browser.Browse("fled/");
        var answer = await browser.Tab.Delay("DELETE", "/v0/keys");
        await browser.Click("Delete folder");
        await browser.Click("Delete 2 keys");

        await browser.Press("Escape", "Escape", "Escape");
        await answer();

        await Expect(browser.Page.GetByText("Deleted 2 keys.")).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("")]
    [InlineData("asked/ol")]
    public async Task Neither_the_root_nor_a_part_of_a_name_is_a_folder_to_delete(string prefix)
    {
        await using var browser = await cluster.OpenKeyBrowser();

        await browser.Browse(prefix);

        await Expect(browser.Button("New key")).ToBeVisibleAsync();
        await Expect(browser.Button("Delete folder")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_deletion_shows_its_progress_and_goes_on_after_a_stop_and_after_a_failure()
    {
        await using var browser = await cluster.OpenKeyBrowser();
        await browser.PutAll([.. Enumerable.Range(0, 50).Select(i => $"paged/{i}")]);
        var (pages, hasStopped) = (0, new TaskCompletionSource());
        await browser.Page.RouteAsync("**/v0/keys?*", async route =>
        {
            var page = route.Request.Method == "DELETE" ? Interlocked.Increment(ref pages) : 0;
            if (page == 2)
                await hasStopped.Task;
            await (page == 3 ? route.AbortAsync()
                : route.ContinueAsync(new() { Url = route.Request.Url + (page == 0 ? "" : "&limit=20") }));
        });
        await browser.Browse("paged/");
        await browser.Click("Delete folder");

        await browser.Click("Delete 50 keys");
        await Expect(browser.Dialog).ToContainTextAsync("Deleting: 20 of 50 keys…");
        await Expect(browser.Dialog.Locator("progress")).ToHaveAttributeAsync("value", "20");
        await browser.Click("Stop");
        hasStopped.SetResult();
        await Expect(browser.Dialog).ToContainTextAsync("Stopped after deleting 40 of 50 keys.");
        Assert.Equal(10, (await browser.Listed("paged/")).Count);

        await browser.Click("Delete the rest");
        await Expect(browser.Dialog).ToContainTextAsync("Deleted 40 of 50 keys, and perhaps more. Then a request");
        await browser.Click("Delete the rest");
        await Expect(browser.Dialog).ToContainTextAsync("Deleted 50 keys.");
        Assert.Empty(await browser.Listed("paged/"));
    }
}
