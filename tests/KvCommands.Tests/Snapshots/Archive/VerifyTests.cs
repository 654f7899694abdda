namespace KvCommands.Tests.Snapshots.Archive;

public sealed class VerifyTests : ArchiveTest
{
    [Fact]
    public async Task The_newest_snapshot_of_each_ring_is_verified()
    {
        using var lost = await Begin();
        Point(lost);
        Source.Identity = "restored";
        using var replaced = await Begin();
        Point(replaced);
        using var newest = await Begin();
        Point(newest);
        Said.GetStringBuilder().Clear();

        SnapshotCommand.Verify(Store, id: null, Progress);

        Assert.Matches($@"\AThe snapshot {newest.Id} is intact.*\s+The snapshot {lost.Id} is intact.*\s+\z", $"{Said}");
        File.WriteAllText(PathOf(newest.Id, 1), "damaged");
        Assert.Throws<InvalidDataException>(() => SnapshotCommand.Verify(Store, id: null, Progress));
    }
}
