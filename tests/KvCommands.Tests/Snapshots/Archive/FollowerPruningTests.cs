using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class FollowerPruningTests : FollowerTest
{
    public FollowerPruningTests() => Settings = Settings with { KeepFor = TimeSpan.FromMinutes(30) };

    [Theory]
    [InlineData("place --keep-for 7d --keep-for 90d", 0)]
    [InlineData("place --keep-for 7d --keep-for", 1)]
    public void A_repeated_limit_needs_a_value_too(string line, int errors) =>
        Assert.Equal(errors, FollowCommand.Create().Parse(line).Errors.Count);

    [Fact]
    public async Task The_old_watch_goes_on_until_the_new_snapshot_has_a_point()
    {
        var old = await Chain();
        Settings = Settings with { SnapshotEvery = TimeSpan.FromMinutes(30) };
        Clock.Advance(Settings.SnapshotEvery);
        Advance();
        var resumed = await Start();
        await Reach(resumed, "old");

        var fresh = await Watches.NextAsync();
        await fresh.ResetAsync();
        await Reach(resumed, "still");
        await Reach(fresh, "new");

        await Eventually.Holds(async () => !await resumed.CutAsync("last", Advance()), "the old watch goes on");
        Assert.Contains("last", Points);
        Assert.Contains(old, Ids);
    }

    [Fact]
    public async Task Without_a_limit_it_prunes_nothing_and_says_so()
    {
        var (older, old) = (await Chain(), await Chain());
        Settings = Settings with { KeepFor = null };
        Clock.Advance(TimeSpan.FromDays(90));
        Advance();
        await Reach(await Start(), "resumed");

        // The next snapshot is due at once, and its watch opens only after the pruning.
        await Watches.NextAsync();

        Assert.Equal([older, old], Ids);
        Assert.StartsWith("Without --keep-for, nothing is pruned", Said.ToString());
    }

    [Fact]
    public async Task The_first_point_does_not_wait_for_the_removal_of_remains()
    {
        var remains = await Chain();
        Directory.Delete(Path.Combine(Store.Name, remains), recursive: true);
        Clock.Advance(TimeSpan.FromDays(1));
        var mayDelete = new TaskCompletionSource();
        BeforeStore = call => (call.StartsWith("delete") ? mayDelete.Task : Task.CompletedTask).Wait();
        try
        {
            var stream = await Start();
            await stream.ResetAsync();
            await Reach(stream, "first");
        }
        finally
        {
            mayDelete.SetResult();
        }

        await Eventually.Holds(() => !IsStored(remains), "the remains stay");
    }

    [Fact]
    public async Task After_a_long_absence_it_keeps_the_last_state_from_before_its_window()
    {
        var (older, old) = (await Chain(), await Chain());
        await (await Start()).ResetAsync();
        var fresh = await Watches.NextAsync();
        await fresh.ResetAsync();
        await Reach(fresh, "new");
        await Eventually.Holds(() => !IsStored(older), "nothing is pruned");

        await StopAsync();

        Assert.True(IsStored(old));
    }

    [Fact]
    public async Task A_full_place_is_pruned_without_a_new_snapshot()
    {
        var (older, old) = (await Chain(), await Chain());
        Settings = Settings with { KeepFor = TimeSpan.FromHours(2) };
        var stream = await Start();
        await Reach(stream, "stored");
        BeforeStore = call => _ = call.StartsWith("write") && IsStored(older)
            ? throw new StoreFailure(StoreTrouble.Full, "No room.", new IOException())
            : 0;
        Clock.Advance(TimeSpan.FromHours(2));

        await Eventually.Holds(async () => !await stream.CutAsync("lost", Advance()), "the watch goes on");
        await Eventually.Holds(() => !IsStored(older), "nothing is pruned");
        await Reach(await Watches.NextAsync(), "later");

        Assert.Equal([old], Ids);
    }

    [Fact]
    public async Task Nothing_is_pruned_for_a_snapshot_that_was_damaged_after_its_save()
    {
        var (older, old) = (await Chain(), await Chain());
        var part = Store.PathOf(old, SnapshotNames.Part(1));
        File.WriteAllBytes(part, new byte[new FileInfo(part).Length]);

        await Start();

        await Eventually.Holds(() => Said.ToString().Contains("Pruning is tried again"), "no warning");
        Assert.Equal([older, old], Ids);
    }

    [Fact]
    public async Task A_chain_in_which_pruning_finds_damage_is_not_continued()
    {
        await Chain();
        using var damaged = await Begin();
        Point(damaged);
        Point(damaged);
        File.WriteAllBytes(PathOf(damaged.Id, 1), new byte[new FileInfo(PathOf(damaged.Id, 1)).Length]);
        File.SetLastWriteTimeUtc(PathOf(damaged.Id, 1), Samples.Now.UtcDateTime);

        var resumed = await Start();
        await Eventually.Holds(async () => !await resumed.CutAsync("lost", Advance()), "the damaged chain goes on");

        Assert.Equal("here", resumed.Position);
        Assert.Null((await Watches.NextAsync()).Position);
    }

    [Fact]
    public async Task A_chain_goes_on_although_pruning_has_failed_to_read_one_of_its_files()
    {
        await Chain();
        using var intact = await Begin();
        Point(intact);
        Point(intact);
        BeforeStore = call => _ = call.StartsWith($"read {intact.Id}.changes/00000001")
            ? throw new IOException("Input/output error.")
            : 0;

        var resumed = await Start();
        await Eventually.Holds(() => Said.ToString().Contains("Pruning is tried again"), "no warning");
        await Reach(resumed, "later");
        await Reach(resumed, "still");

        Assert.DoesNotContain("A new snapshot follows", Said.ToString());
    }

    /// <returns>The id of a snapshot with one point.</returns>
    private async Task<string> Chain()
    {
        using var writer = await Begin();
        Point(writer);
        return writer.Id;
    }

    private bool IsStored(string id) => Store.Folders().Any(folder => folder.StartsWith(id));
}
