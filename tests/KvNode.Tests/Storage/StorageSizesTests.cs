using KvNode.Hosting;
using KvNode.Tests.Settings;

namespace KvNode.Tests.Storage;

/// <summary>Sizes are in MiB. By default, a container's heap limit is three quarters of its own.</summary>
public sealed class StorageSizesTests
{
    private const string Smallest = "page 8, index 1, entry 16, version 4, threads 1";

    [Theory]
    [InlineData(192, 1, 16, Smallest)]
    [InlineData(384, 64, 64, Smallest)]
    [InlineData(768, 2, 192, "page 56, index 13, entry 16, version 4, threads 1")]
    [InlineData(768, 64, 192, "page 56, index 13, entry 16, version 4, threads 2")]
    [InlineData(1536, 8, 448, "page 152, index 37, entry 16, version 4, threads 4")]
    [InlineData(3072, 4, 512, "page 344, index 85, entry 58, version 14, threads 2")]
    [InlineData(12_288, 8, 512, "page 1024, index 256, entry 346, version 86, threads 4")]
    [InlineData(4 << 20, 256, 512, "page 1024, index 256, entry 512, version 128, threads 4")]
    public void They_follow_the_limits_and_leave_the_budget_for_requests_alone(
        long heap, int cores, long budget, string sizes)
    {
        var limits = new ProcessLimits(heap << 20, cores);

        Assert.Equal(sizes, SizesOf(Read(limits)));
        Assert.Equal(sizes, SizesOf(Read(limits with { OutsideHeap = limits.HeapLimit / 3 })));
        Assert.Equal(budget << 20, Read(limits).Memory.InFlight);
        Assert.Equal(budget << 20, Read(limits, "kv.storage.sizing=small").Memory.InFlight);
    }

    [Theory]
    [InlineData(1024, 90, 9)]
    [InlineData(4096, 50, 269)]
    [InlineData(4096, 75, 429)]
    [InlineData(4096, 90, 140)]
    [InlineData(4096, 100, 9)]
    public void The_native_caches_grow_only_into_what_the_heap_leaves(long container, int heapPercent, int caches)
    {
        var heap = (container << 20) * heapPercent / 100;

        var storage = Read(new ProcessLimits(heap, Cores: 4) { OutsideHeap = (container << 20) - heap }).Storage;

        Assert.Equal(caches, (storage.PageCache + storage.IndexCache) >> 20);
    }

    [Theory]
    [InlineData("sizing=small", Smallest)]
    [InlineData("sizing=small page-cache=64MiB", "page 64, index 1, entry 16, version 4, threads 1")]
    [InlineData(
        "page-cache=2MiB entry-cache=0 version-cache=1MiB compaction-threads=9",
        "page 2, index 256, entry 0, version 1, threads 9")]
    [InlineData(
        "provider=postgres postgres.connection-string=Host=db", "page 8, index 1, entry 512, version 128, threads 1")]
    public void The_configuration_wins(string keys, string sizes)
    {
        string[] assignments = [.. keys.Split(' ').Select(key => $"kv.storage.{key}")];

        Assert.Equal(sizes, SizesOf(Read(new ProcessLimits(64L << 30, Cores: 16), assignments)));
    }

    [Fact]
    public void A_node_inside_another_program_stays_small() =>
        Assert.Equal(Smallest, SizesOf(NodeSettings.Read(ConfigLayers.Reference)));

    private static NodeSettings Read(ProcessLimits limits, params string[] assignments) =>
        NodeSettings.Read(ConfigLayers.Load([], assignments, Variable.Of()), limits);

    private static string SizesOf(NodeSettings settings)
    {
        var storage = settings.Storage;
        return $"page {storage.PageCache >> 20}, index {storage.IndexCache >> 20}, entry {storage.EntryCache >> 20}, "
            + $"version {storage.VersionCache >> 20}, threads {storage.CompactionThreads}";
    }
}
