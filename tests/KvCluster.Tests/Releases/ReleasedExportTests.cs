using KvCluster.Tests.Bulk;

namespace KvCluster.Tests.Releases;

/// <summary>What commit 7476095 exported. One entry expires, in the year 2500.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReleasedExportTests(SharedRing ring)
{
    private static readonly string[] Texts = ["=1+1", "a,b;c", "\"q\"", "1\r\n2\n", " 50%41 ", "é😀"];

    [Theory, Needs(Need.ShellTools), InGate]
    [InlineData("jsonl")]
    [InlineData("csv")]
    public async Task Every_byte_and_expiry_is_imported(string format)
    {
        using var shell = new Shell(ring.Cluster[0].Url);
        using var entries = new Entries(ring.Cluster[0].Url);
        shell.Variables["FILE"] = Path.Combine(Repository.Root, $"tests/Released/7476095/export.{format}");

        // The two formats share a ring, so each gets a prefix of its own.
        var said = await shell.Run($"sed s/exported/released-{format}/ \"$FILE\" | akka-kv import; echo exit $?");

        Assert.EndsWith("exit 0", said);
        var expected = Texts.ToDictionary(text => text, Encoding.UTF8.GetBytes);
        expected["empty"] = [];
        expected["expiring"] = [.. "far"u8];
        expected["bytes"] = [.. Enumerable.Range(0, 256).Select(i => (byte)i)];
        var stored = await entries.Under($"released-{format}/");
        Assert.Equal(expected, stored.ToDictionary(entry => entry.Key, entry => Convert.FromBase64String(entry.Value)));
        Assert.Equal(
            new DateTimeOffset(2500, 1, 1, 0, 0, 0, TimeSpan.Zero),
            DateTimeOffset.FromUnixTimeMilliseconds(stored.Single(entry => entry.ExpiresAt > 0).ExpiresAt!.Value),
            Shell.Limit);
    }
}
