using System.Formats.Tar;
using System.IO.Compression;
using KvCluster.Tests.Bulk;
using KvTesting.Releases;

namespace KvCluster.Tests.Releases;

public sealed class ReleasedSnapshotTests
{
    [Theory]
    [InlineData("378cccb", 300, true)]
    [InlineData("1a02457", 302, false)]
    [InlineData("ffebee5", 302, false)]
    [InlineData("9cb0725", 302, false)]
    [InlineData("b0f8ac7", 302, false)]
    [InlineData("f22d68b", 302, false)]
    [InlineData("ac782fd", 302, false)]
    public async Task A_released_snapshot_is_restored_whole(string commit, int count, bool maySplitTransactions)
    {
        using var folder = new TestFolder();
        await using (var file = File.OpenRead(Repository.PathOf($"tests/Released/{commit}/snapshot.tar.gz")))
            await TarFile.ExtractToDirectoryAsync(new GZipStream(file, CompressionMode.Decompress), folder.Path, false);
        using var cluster = await Cluster.Start(1);
        using var kv = new Commands(cluster[0].Url);
        using var entries = new Entries(cluster[0].Url);

        var said = await kv.Succeed("snapshot restore --timeout 1m", Path.Combine(folder.Path, "snapshot"));

        Assert.Equal(maySplitTransactions, said.Contains("Saved by an earlier release"));
        Assert.EndsWith($"Restored {count} entries.", said);
        var restored = await entries.Under("");
        Assert.Equal(
            ReleasedRing.EntriesOf(commit, "a"),
            restored.Select(entry => (entry.Key, Encoding.UTF8.GetString(Convert.FromBase64String(entry.Value)))));
        Assert.Equal("attl-far", Assert.Single(restored, entry => entry.ExpiresAt is not null).Key);
    }
}
