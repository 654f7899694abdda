using KvTesting.Platform;

namespace KvCluster.Tests;

/// <summary>A process has one compaction thread, so only a new one shows which priority that gets.</summary>
[Needs(Need.Linux)]
public sealed class PriorityTests
{
    [Fact]
    public async Task Compactions_and_repairs_have_a_lower_priority_than_flushes()
    {
        using var cluster = await Cluster.Start(1, "--set", "kv.storage.background-nice=4");

        var lowered = Math.Min(19, NiceOf(cluster[0], "rocksdb:high").Single() + 4);

        Assert.Equal([lowered], NiceOf(cluster[0], "rocksdb:low"));
        Assert.Equal([lowered], NiceOf(cluster[0], "background").Distinct());
    }

    private static List<int> NiceOf(Node node, string thread) =>
        [.. LinuxProcess.Of(node.Process.Id).ThreadsNamed(thread).Select(one => one.Nice)];
}
