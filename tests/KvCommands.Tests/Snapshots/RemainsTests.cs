namespace KvCommands.Tests.Snapshots;

/// <summary>What killed saves leave behind, and saves that are taken for such.</summary>
public sealed class RemainsTests : SnapshotTest
{
    [Fact]
    public async Task A_save_without_limits_removes_old_remains_before_it_writes_and_leaves_recent_ones()
    {
        var old = await SaveAndLoseManifest();
        Time.Advance(TimeSpan.FromHours(10));
        var recent = await SaveAndLoseManifest();
        var calls = new List<string>();

        var saved = await Save(store: new WatchedStore(Store, Time) { Before = calls.Add });

        Assert.Equal([recent, saved.Id], Ids);
        Assert.Contains($"Removed the unfinished snapshot {old}.", Said.ToString());
        Assert.True(calls.FindLastIndex(call => call.Contains(old)) < calls.FindIndex(call => call.Contains(saved.Id)));
    }

    [Theory]
    [InlineData(1.1)]
    [InlineData(1.0)]
    [InlineData(0.9)]
    public async Task A_save_that_runs_out_of_room_removes_recent_remains_too(double capacityInUse)
    {
        var good = await Save();
        await SaveAndLoseManifest();
        await SaveAndLoseManifest();
        var capacity = (long)(new WatchedStore(Store, Time).Used * capacityInUse);

        var saved = await Save(store: new WatchedStore(Store, Time) { Capacity = capacity });

        Assert.Equal([good.Id, saved.Id], Ids);
    }

    [Fact]
    public async Task Remains_that_cannot_be_removed_are_named_and_fail_no_save()
    {
        var old = await SaveAndLoseManifest();
        Time.Advance(TimeSpan.FromDays(1));

        var saved = await Save(keep: 1, store: Refusing($"delete {old}"));

        Assert.Equal([old, saved.Id], Ids);
        Assert.Contains($"{old} could not be removed. Refused.", Said.ToString());
    }

    [Theory]
    [InlineData("00002.jsonl.gz", true)]
    [InlineData(SnapshotNames.Manifest, true)]
    [InlineData(SnapshotNames.Manifest, false)]
    public async Task A_running_save_that_is_taken_for_dead_fails_and_prunes_nothing(string file, bool isDeleted)
    {
        var good = await Save();
        var store = new WatchedStore(Store, Time)
        {
            Before = call =>
            {
                if (!call.StartsWith("write") || !call.EndsWith(file))
                    return;
                var running = Catalog.ListUnfinished()[0];
                Assert.True(Catalog.TryAbandon(running));
                if (isDeleted)
                    Catalog.Discard(running.Id);
            },
        };

        var error = await Assert.ThrowsAsync<IOException>(() => Save(keep: 1, store: store));

        Assert.Contains("was removed while it was being saved", error.Message);
        Assert.Equal(good.Id, Ids.First());
        Assert.Equal(isDeleted ? [] : [true], Catalog.List().Skip(1).Select(left => left.IsMarkedAbandoned));
    }

    [Fact]
    public async Task A_save_that_finishes_after_it_was_listed_as_unfinished_is_kept_whole()
    {
        IReadOnlyList<StoredSnapshot> listed = [];
        var saved = await Save(store: new WatchedStore(Store, Time)
        {
            Before = call => listed = call.StartsWith("write") ? Catalog.ListUnfinished() : listed,
        });

        new SnapshotPruner(Store, Said.WriteLine).Sweep([Assert.Single(listed)]);

        Assert.Contains($"Keeping {saved.Id}, which has just been finished.", Said.ToString());
        Assert.Equal(3000, (await Restore()).Written);
    }

    [Fact]
    public async Task A_manifest_that_arrives_during_a_sweep_goes_too()
    {
        var saved = await Save();
        Store.Delete(saved.Id, SnapshotNames.Manifest);
        var store = new WatchedStore(Store, Time)
        {
            Before = call =>
            {
                if (call == $"delete {saved.Id}/{SnapshotNames.Part(1)}")
                    Store.Write(saved.Id, SnapshotNames.Manifest, saved.Manifest.ToJson());
            },
        };

        new SnapshotPruner(store, Said.WriteLine).Sweep(Catalog.ListUnfinished());

        Assert.Empty(Store.Folders());
    }

    private async Task<string> SaveAndLoseManifest()
    {
        var id = (await Save(store: new WatchedStore(Store, Time))).Id;
        Store.Delete(id, SnapshotNames.Manifest);
        return id;
    }
}
