using KvNode.Storage.Rocks;

namespace KvNode.Tests.Storage.Rocks;

public sealed class BlobUsageTests
{
    private const long FileSize = 10;

    [Theory]
    [InlineData(1_000_000, 0, 0, 0, false)]
    [InlineData(0, 60, 0, 0, false)]
    [InlineData(0, 70, 0, 0, true)]
    [InlineData(0, 1_800, 0, 1_000, false)]
    [InlineData(0, 1_810, 0, 1_000, true)]
    [InlineData(1_000, 2_600, 0, 1_000, false)]
    [InlineData(0, 1_000, 400, 1_000, false)]
    [InlineData(0, 1_000, 500, 1_000, true)]
    public void A_collection_is_due_before_the_files_can_hold_twice_the_live_data(
        long tables, long blobs, long garbage, long collected, bool isDue) =>
        Assert.Equal(isDue, Usage(tables, blobs, garbage).IsDue(collected));

    [Theory]
    [InlineData(1_400, 400, true)]
    [InlineData(1_410, 410, false)]
    [InlineData(30, 30, true)]
    public void It_ends_at_half_of_the_allowed_garbage(long blobs, long garbage, bool isTidy) =>
        Assert.Equal(isTidy, Usage(tables: 0, blobs, garbage).IsTidy);

    [Theory]
    [InlineData(0, 24)]
    [InlineData(384, 24)]
    [InlineData(1_600, 100)]
    [InlineData(1_000_000, 256)]
    public void A_small_state_may_have_more_garbage_only_on_a_disk_with_room(long freeMiB, long allowedMiB)
    {
        var usage = new BlobUsage(0, allowedMiB << 20, Garbage: 0, Files: 1, FileSize: 4 << 20, freeMiB << 20)
        {
            WantedSlack = 256 << 20,
        };

        Assert.False(usage.IsDue(collected: 0));
        Assert.True((usage with { Blobs = usage.Blobs + 1 }).IsDue(collected: 0));
    }

    [Fact]
    public void Many_small_files_are_collected_even_without_garbage()
    {
        var usage = Usage(tables: 0, blobs: 10, garbage: 0);

        Assert.False((usage with { Files = 68 }).IsDue(collected: 10));
        Assert.True((usage with { Files = 69 }).IsDue(collected: 10));
        Assert.False((usage with { Files = 35 }).IsTidy);
    }

    [Theory]
    [InlineData(1_000)]
    [InlineData(1_000_000_000)]
    public void What_small_files_cost_in_rewritten_tables_does_not_grow_with_the_tables(long tables)
    {
        var usage = Usage(tables, blobs: 10, garbage: 0) with { Files = 4 * tables / FileSize };

        Assert.False(usage.IsDue(collected: 10));
        Assert.Equal(usage.Files, (usage with { Free = long.MaxValue }).Step());
    }

    [Theory]
    [InlineData(0, 1_000_000, long.MaxValue, 6)]
    [InlineData(500, 1_000_000, long.MaxValue, 100)]
    [InlineData(500, 1_000_000, 240, 3)]
    [InlineData(500, 1_000_000, 0, 1)]
    [InlineData(10, 80, long.MaxValue, 2)]
    [InlineData(500, 80, long.MaxValue, 8)]
    public void A_step_grows_with_the_tables_and_fits_on_the_disk(long tables, long blobs, long free, long files) =>
        Assert.Equal(files, (Usage(tables, blobs, garbage: 0) with { Free = free }).Step());

    private static BlobUsage Usage(long tables, long blobs, long garbage) =>
        new(tables, blobs, garbage, Files: blobs / FileSize, FileSize, Free: 0);
}
