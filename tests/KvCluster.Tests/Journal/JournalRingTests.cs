using KvCluster.Tests.Crash;
using static KvTesting.Processes.Journals;

namespace KvCluster.Tests.Journal;

/// <summary>Rings with segments, under plain writes and conditional ones, whose promises are in the journals.</summary>
[Needs(Need.Time)]
public sealed class JournalRingTests
{
    private static readonly string[] Settings =
        [.. CrashSettings.RestlessStorage, "--set", "kv.storage.min-free-space=0"];

    [Fact]
    public async Task Nodes_change_their_journals_under_load_one_by_one_and_then_all_at_once_after_a_kill()
    {
        using var ring = Cluster.Of(3);
        await UnderLoad(ring, [Sqlite, Segments, Sqlite], async progress =>
        {
            await ring[0].Stop();
            await Change(ring[0]);
            await ring[1].Kill();
            await Change(ring[1]);
            await Task.WhenAll(ring.Nodes.Select(node => node.Kill()));
            await Change([.. ring.Nodes]);

            async Task Change(params Node[] ended)
            {
                foreach (var node in ended)
                    node.Journal = OtherThan(Of(node.DataFolder));
                await ring.StartStopped(Settings);
                Assert.All(ring.Nodes, node => AssertOnly(node.Journal!, node.DataFolder));
                await progress();
            }
        });
    }

    [Fact, Needs(Need.LoopDevices)]
    public async Task A_ring_with_segments_stays_linearizable_when_all_its_nodes_lose_power()
    {
        using var disk = new LoopDisk();
        using var ring = Cluster.Of(3);
        foreach (var node in ring.Nodes)
        {
            var folder = Directory.CreateDirectory(Path.Combine(disk.Path, node.Name));
            Directory.CreateSymbolicLink(node.DataFolder, folder.FullName);
        }

        await UnderLoad(ring, [Segments, Segments, Segments], async progress =>
        {
            for (var cut = 0; cut < LongRun.Number("KV_POWER_CUTS", 2); cut++)
            {
                await disk.CutPowerUnder(ring.Nodes);
                await ring.StartStopped(Settings);
                await progress();
            }
        });
    }

    /// <param name="journals">One for each node.</param>
    /// <param name="faults">Gets a wait for further acknowledged writes of both kinds.</param>
    private static async Task UnderLoad(Cluster ring, string[] journals, Func<Func<Task>, Task> faults)
    {
        foreach (var (node, journal) in ring.Nodes.Zip(journals))
            node.Journal = journal;
        await ring.StartStopped(Settings);
        using RawClient first = new(ring[0].Url), second = new(ring[1].Url), third = new(ring[2].Url);
        var history = new History();
        await using var load = new LoadDriver(ring.Nodes.Select(node => node.Url), history, keysPerWorker: 32);
        await using var counter = new CounterLoad([first, second, third], clients: 3);
        await Progress();

        await faults(Progress);

        await load.Stop();
        await counter.StopAndCheck();
        var ended = history.Operations.Count;
        await load.ReadAll();
        Assert.All(history.Operations.Skip(ended), read => Assert.True(read.IsAcknowledged, $"{read}"));
        Assert.Empty(HistoryChecker.Objections(history.Operations));

        Task Progress() => Task.WhenAll(load.WaitForProgress(200, Eventually.Patience), counter.WaitForProgress(10));
    }
}
