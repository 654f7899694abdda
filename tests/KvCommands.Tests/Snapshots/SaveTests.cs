namespace KvCommands.Tests.Snapshots;

public sealed class SaveTests : SnapshotTest
{
    [Fact]
    public async Task A_failed_save_removes_its_parts_and_prunes_nothing()
    {
        var good = await Save();
        Source.RefusedAfter = "k1500";

        await Assert.ThrowsAsync<KvRefusedException>(() => Save(keep: 1));

        Assert.Equal([good.Id], Store.Folders());
    }

    [Fact]
    public async Task A_listing_that_fails_during_an_upload_leaves_no_part_behind()
    {
        Views.AreNeeded = true;
        Source.RefusedAfter = "k1500";
        var hasOutlastedListing = false;
        var store = Writing(
            "00001.jsonl.gz",
            () => hasOutlastedListing = SpinWait.SpinUntil(() => Views.Open.IsEmpty, Eventually.Patience));

        await Assert.ThrowsAsync<KvRefusedException>(() => Save(store: store));

        Assert.True(hasOutlastedListing);
        Assert.Empty(Store.Folders());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_failed_upload_fails_the_save_and_is_its_last(int part)
    {
        var good = await Save();
        var writes = 0;
        var store = Writing("", () =>
        {
            if (Interlocked.Increment(ref writes) == part)
                throw new IOException("Refused.");
        });

        Assert.Equal("Refused.", (await Assert.ThrowsAsync<IOException>(() => Save(store: store))).Message);

        Assert.Equal(part, writes);
        Assert.Equal([good.Id], Ids);
    }

    [Fact]
    public async Task A_save_asks_for_one_page_ahead_whose_failure_waits_its_turn()
    {
        Source.RefusedAfter = "k0500";
        using var client = new KvClient(new KvClientOptions().WithNodes(Source.Urls), new HttpClient(Views));
        var listing = new WholeListing(client, "", WholeListing.DefaultTimeout, Said.WriteLine, Time);

        var last = await listing.RunAsync((entries, _) => entries.ElementAtAsync(999).AsTask());

        Assert.Equal("k0999", last.Key);
        Assert.Equal(2, Source.PageQueries.Count(query => query.Contains("values=1")));
    }

    [Fact]
    public async Task The_last_snapshot_of_an_emptied_ring_outlives_any_number_of_saves()
    {
        var good = await Save(keep: 1);
        Source.Values.Clear();

        await Save(keep: 1);
        await Save(keep: 1);
        var last = await Save(keep: 1);

        Assert.Equal([good.Id, last.Id], Ids);
        Assert.Contains($"Keeping {good.Id} despite the limits: it has 3,000 entries", Said.ToString());
    }

    [Fact]
    public async Task A_snapshot_that_cannot_be_pruned_fails_the_command_after_the_others_are_pruned()
    {
        var (plain, stuck) = (await Save(), await Save());

        await Assert.ThrowsAsync<CommandFailure>(() => Save(keep: 1, store: Refusing($"delete {stuck.Id}")));

        Assert.Contains($"{stuck.Id} could not be removed. Refused.{Said.NewLine}Pruned {plain.Id}.", Said.ToString());
    }

    [Fact]
    public async Task Pruning_leaves_files_with_other_names()
    {
        var (annotated, plain) = (await Save(), await Save());
        Store.Write(annotated.Id, "notes.txt", new byte[1]);
        Store.Write("0-mine", "00001.jsonl.gz", new byte[1]);

        var kept = await Save(keep: 1);

        Assert.Equal(kept.Id, Assert.Single(Catalog.List()).Id);
        Assert.Equal("notes.txt", Assert.Single(Store.Files(annotated.Id)).Name);
        Assert.Single(Store.Files("0-mine"));
        Assert.DoesNotContain(plain.Id, Store.Folders());
    }

    [Fact]
    public async Task An_empty_snapshot_is_valid_and_its_prefix_is_listed_as_text()
    {
        Source.Values.Clear();

        await Save(prefix: "\e[2J\n");

        Assert.Equal(0, (await Restore()).Written);
        Assert.EndsWith(@"\x1b[2J\n", SnapshotText.Table(Catalog.List()));
    }
}
