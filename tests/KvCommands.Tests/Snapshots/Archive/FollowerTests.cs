namespace KvCommands.Tests.Snapshots.Archive;

public sealed class FollowerTests : FollowerTest
{
    [Fact]
    public async Task The_changes_from_before_and_during_the_save_are_in_the_first_point()
    {
        var stream = await Start();
        await stream.ResetAsync();
        await stream.PutAsync("a", "undecided");
        var mayFinish = new TaskCompletionSource();
        BeforeStore = call => (call.EndsWith(SnapshotNames.Manifest) ? mayFinish.Task : Task.CompletedTask).Wait();
        await stream.CutAsync("1", Advance());
        await stream.PutAsync("b", "meanwhile");
        await Eventually.Holds(
            async () => await stream.CutAsync("2", Advance()) && Catalog.NewestFirst().Any(HasChanges),
            "no changes are stored during the save");
        Assert.Empty(Points);
        mayFinish.SetResult();

        await Reach(stream, "3");

        Assert.Equal("a=undecided b=meanwhile c=0", StateAt());
        Assert.Empty(Source.Puts);

        static bool HasChanges(StoredSnapshot snapshot) => snapshot.Changes.Files.Count > 0;
    }

    [Fact]
    public async Task A_restart_resumes_the_chain_from_its_last_position()
    {
        using var earlier = await Begin();
        Point(earlier, "a=1");

        var stream = await Start();
        await stream.PutAsync("b", "2");
        await Reach(stream, "next");

        Assert.Equal("here", stream.Position);
        Assert.Equal([earlier.Id], Ids);
        Assert.Equal("a=1 b=2 c=0", StateAt());
    }

    [Theory]
    [InlineData("reset")]
    [InlineData("damaged tip")]
    [InlineData("unreadable tip")]
    [InlineData("other ring")]
    public async Task A_chain_that_cannot_go_on_gets_a_new_snapshot_and_keeps_itsPoints(string cause)
    {
        using var earlier = await Begin();
        var point = Point(earlier, "a=1");
        Point(earlier);
        Source.Values.Clear();
        Source.Identity = cause == "other ring" ? "other" : Source.Identity;
        if (cause == "damaged tip")
            Rewrite(PathOf(earlier.Id, 2));
        if (cause == "unreadable tip")
            BeforeStore = call => _ = call.Contains(".changes/00000002") && call.Contains(earlier.Id) ? Deny() : 0;

        var stream = await Start();
        await stream.ResetAsync();
        if (cause == "reset")
            await (stream = await Watches.NextAsync()).ResetAsync();
        await Reach(stream, "new");

        Assert.Null(stream.Position);
        Assert.Equal("", StateAt(id: Ids.Last()));
        Assert.Equal("a=1 b=0 c=0", StateAt(point, earlier.Id));
        Assert.Equal(cause == "other ring", Said.ToString().Contains("a series of its own"));
        Assert.Equal(cause == "reset", Said.ToString().Contains("outgrown kv.watch.log-size"));

        static int Deny() => throw new UnauthorizedAccessException("Access is denied.");
    }

    [Fact]
    public async Task After_an_outage_of_the_store_it_asks_again_for_what_it_could_not_store()
    {
        var stream = await Start();
        await stream.ResetAsync();
        await Reach(stream, "stored");
        BeforeStore = call => _ = call.StartsWith("write") ? throw new IOException("The bucket is down.") : 0;
        await stream.PutAsync("a", "1");
        await Eventually.Holds(async () => !await stream.CutAsync("lost", Advance()), "the watch goes on");
        BeforeStore = _ => { };

        var again = await Watches.NextAsync();
        await again.PutAsync("a", "1");
        await Reach(again, "later");

        Assert.Equal("stored", again.Position);
        Assert.Equal("a=1 b=0 c=0", StateAt(id: Assert.Single(Ids)));
        Assert.Contains("The bucket is down. Trying again.", Said.ToString());
    }

    [Fact]
    public async Task It_says_so_when_the_ring_offers_noPoints()
    {
        using var earlier = await Begin();
        Point(earlier);
        var stream = await Start();

        await Eventually.Holds(
            async () => await stream.SyncAsync("1", Advance()) && Catalog.Get(earlier.Id).Changes.Files.Count > 5,
            "no changes are stored");
        await Reach(stream, "2");

        Assert.Contains("stored without a point for now. The ring has offered none for 30 s.", Said.ToString());
    }

    [Fact]
    public async Task An_outage_of_the_ring_is_not_blamed_on_the_views()
    {
        using var earlier = await Begin();
        Point(earlier);
        var stream = await Start();
        await Reach(stream, "before");

        Clock.Advance(TimeSpan.FromMinutes(1));
        await stream.SyncAsync("back", Advance());
        await Reach(stream, "after");

        Assert.DoesNotContain("no view to spare", Said.ToString());
    }

    [Fact]
    public async Task A_restart_just_after_a_new_snapshot_resumes_that_and_not_the_one_that_it_replaces()
    {
        using var replaced = await Begin();
        using var fresh = await Begin();
        fresh.Position = "fresh";
        Point(fresh);
        Point(replaced);

        Assert.Equal("fresh", (await Start()).Position);
    }

    [Fact]
    public async Task A_follower_asks_for_the_views_that_are_kept_for_backups()
    {
        var stream = await Start();
        await stream.ResetAsync();
        await Reach(stream, "1");

        Assert.Equal([true], Views.AreForBackup.Distinct());
    }

    [Fact]
    public async Task A_failed_save_leaves_nothing_behind_and_is_repeated()
    {
        Settings = Settings with { FileLength = 1 };
        Views.Fault = call => call == "page 0" ? FakeViews.Problem(410, "view-closed") : null;
        var stream = await Start();
        await stream.ResetAsync();
        await stream.PutAsync("a", "1");
        await Eventually.Holds(async () => !await stream.CutAsync("1", Advance()), "the watch goes on");

        Assert.Null((await Watches.NextAsync()).Position);
        Assert.Empty(Store.Folders());
    }

    [Theory]
    [InlineData(401, "unauthorized")]
    [InlineData(403, "forbidden")]
    [InlineData(400, "bad-parameter")]
    public async Task A_refused_API_key_or_option_ends_it(int status, string problem)
    {
        Watches.Fault = () => FakeViews.Problem(status, problem);

        var failure = await Assert.ThrowsAnyAsync<KvException>(() => RunAsync().WaitAsync(Eventually.Patience));

        Assert.Equal(status, (int?)failure.StatusCode);
    }

    private void Rewrite(string path)
    {
        File.WriteAllText(path, "rot");
        File.SetLastWriteTimeUtc(path, Clock.GetUtcNow().UtcDateTime);
    }
}
