using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>What the user is told of points whose snapshot is no longer whole.</summary>
public sealed class LostSnapshotTests : ArchiveTest
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bad_part_names_the_last_earlier_point_of_another_snapshot(bool isMissing)
    {
        using var old = await Begin();
        var usable = Point(old, "a=1");
        using var next = await Begin();
        var wanted = Point(next, "a=2");
        Point(old, "a=3");
        var part = Store.PathOf(next.Id, SnapshotNames.Part(1));
        File.WriteAllBytes(part, new byte[new FileInfo(part).Length]);
        if (isMissing)
            File.Delete(part);

        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => Restore(at: wanted));
        var ofFounder = Assert.Throws<InvalidDataException>(() => StateAt(wanted));

        Assert.EndsWith($"give --id {old.Id} --at {Cells.Time(usable)}.", failure.Message);
        Assert.EndsWith($"give --id {old.Id} --at {Cells.Time(usable)}.", ofFounder.Message);
        await Restore(id: old.Id, at: usable);
        Assert.Equal("a=1 b=0 c=0", TargetText());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_other_point_stands_in_for_that_of_a_snapshot_which_cannot_be_read(bool isListable)
    {
        using var old = await Begin();
        var before = Point(old);
        using var next = await Begin();
        var wanted = Point(next, "a=1");
        var overlap = Point(old, "a=1 a=2");
        Point(next, "a=2 a=3");
        var store = isListable
            ? Refusing($"read {next.Id}/{SnapshotNames.Manifest}")
            : new WatchedStore(Store, Time) { Unlistable = SnapshotNames.ChangesOf(next.Id) };

        CommandFailure[] failures =
        [
            await Assert.ThrowsAsync<CommandFailure>(() => Restore(store: store)),
            await Assert.ThrowsAsync<CommandFailure>(() => Restore(store: store, at: wanted)),
            Assert.Throws<CommandFailure>(() => RevertTo(wanted)),
        ];

        Assert.All(failures, failure => Assert.Matches("Refused.*--id", failure.Message));
        Assert.Equal((old.Id, old.Id), (RevertTo(before.AddMilliseconds(1)), RevertTo(overlap)));
        await Restore(id: old.Id, store: store);
        Assert.Equal("a=2 b=0 c=0", TargetText());

        string RevertTo(DateTimeOffset time)
        {
            using var saved = RevertCommand.Find(store, "a", time, id: null, Source.Identity, Said.WriteLine);
            return saved.SnapshotId;
        }
    }

    [Fact]
    public async Task A_revert_takes_no_earlier_point_because_an_ended_chain_with_a_later_one_is_unreadable()
    {
        using var running = await Begin();
        using var ended = await Begin();
        Point(running);
        var last = Point(ended, "a=1");
        Point(running, "a=1");
        var store = Refusing($"read {ended.Id}/{SnapshotNames.Manifest}");

        var failure = Assert.Throws<CommandFailure>(
            () => RevertCommand.Find(store, "a", last.AddSeconds(1), id: null, Source.Identity, Said.WriteLine));

        Assert.Matches("Refused.*--id", failure.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Points_without_their_manifest_are_not_denied(bool hasOthers)
    {
        using var lost = await Begin();
        var time = Point(lost);
        File.Delete(Store.PathOf(lost.Id, SnapshotNames.Manifest));
        using var next = await Begin();
        if (hasOthers)
            Point(next);

        var ofRestore = Assert.Throws<CommandFailure>(() => StateAt(time));
        var ofRevert = Assert.Throws<CommandFailure>(
            () => RevertCommand.Find(Store, "a", time, id: null, Source.Identity, Said.WriteLine));

        var why = $"The points of {lost.Id} need its manifest";
        Assert.Contains(why, ofRestore.Message);
        Assert.Contains(why, hasOthers ? Said.ToString() : ofRevert.Message);
    }
}
