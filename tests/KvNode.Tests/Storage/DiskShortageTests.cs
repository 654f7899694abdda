using KvNode.Storage;

namespace KvNode.Tests.Storage;

public sealed class DiskShortageTests
{
    [Theory]
    [InlineData(4096, 0L, "has run out of inodes")]
    [InlineData(100, 2L, "has run out of inodes")]
    [InlineData(0, 0L, "is full")]
    [InlineData(100, 1000L, "is full")]
    [InlineData(100, null, "is full")]
    [InlineData(4096, 1000L, "refused a write")]
    [InlineData(4096, null, "refused a write")]
    public void A_failed_write_is_blamed_on_what_the_disk_lacks(long freeMiB, long? inodes, string cause) =>
        Assert.StartsWith($"the disk {cause}", DiskShortage.Describe(freeMiB << 20, inodes), StringComparison.Ordinal);
}
