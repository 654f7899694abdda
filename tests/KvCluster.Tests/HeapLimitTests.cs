namespace KvCluster.Tests;

public sealed class HeapLimitTests
{
    [Theory]
    [InlineData(75, 344)]
    [InlineData(90, 113)]
    public async Task A_node_learns_from_the_runtime_what_the_heap_leaves_for_its_page_cache(int percent, int mebibytes)
    {
        using var cluster = Cluster.Of(1);
        var node = cluster[0];
        node.Variables["DOTNET_GCTotalPhysicalMemory"] = $"{4L << 30:x}";
        node.Variables["DOTNET_GCHeapHardLimitPercent"] = $"{percent:x}";
        node.Variables["KV_SIZING"] = "machine";

        cluster.Launch(node);
        await node.WaitUntilReady();

        Assert.Contains($"page cache {mebibytes << 20},", node.Process.Output);
    }
}
