using Akka.Kv.Client;
using KvNode.Commands.Snapshots;
using KvNode.Commands.Snapshots.Layout;

namespace KvNode.Tests.Commands.Snapshots;

public sealed class SaveTests : SnapshotTest
{
    [Fact]
    public async Task A_failed_save_stays_unfinished_and_prunes_nothing()
    {
        var good = await Save();
        Source.RefusedAfter = "k1500";

        await Assert.ThrowsAsync<KvRefusedException>(() => Save(keep: 1));

        Assert.Equal([SnapshotStatus.Complete, SnapshotStatus.Unfinished], Catalog.List().Select(one => one.Status));
        Assert.Equal(good.Id, Catalog.Open(id: null, Said.WriteLine).Id);
    }

    [Fact]
    public async Task Pruning_leaves_files_with_other_names()
    {
        var (annotated, plain) = (await Save(), await Save());
        Place.Write(annotated.Id, "notes.txt", new byte[1]);
        Place.Write("0-mine", "00001.jsonl.gz", new byte[1]);

        var kept = await Save(keep: 1);

        Assert.Equal(kept.Id, Assert.Single(Catalog.List()).Id);
        Assert.Equal("notes.txt", Assert.Single(Place.Files(annotated.Id)).Name);
        Assert.Single(Place.Files("0-mine"));
        Assert.DoesNotContain(plain.Id, Place.Folders());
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
