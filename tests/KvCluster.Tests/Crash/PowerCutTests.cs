using KvCluster.Tests.Journal;

namespace KvCluster.Tests.Crash;

/// <summary>Unlike kill -9, a power cut also loses what the node has written but not synced.</summary>
[Needs(Need.LoopDevices)]
public sealed class PowerCutTests
{
    [Theory, EachJournal]
    public async Task No_acknowledged_write_is_lost(string journal) => Assert.Empty(await ObjectionsAfterCuts(
        journal, LongRun.Number("KV_POWER_CUTS", 2), CrashSettings.RestlessStorage));

    /// <summary>The control: a cut that lost nothing here would prove nothing above.</summary>
    [Theory, EachJournal]
    public async Task Asynchronous_durability_loses_writes(string journal) => Assert.NotEmpty(await ObjectionsAfterCuts(
        journal, 1, "--set", "kv.storage.durability=async", "--set", "kv.storage.sync-interval=1h"));

    /// <summary>The killed node has not synced its last commits, which the next one shows to its clients.</summary>
    [Theory, EachJournal, Needs(Need.Time)]
    public async Task What_a_start_has_recovered_is_durable_even_with_asynchronous_durability(string journal)
    {
        using var disk = new LoopDisk();
        using var lone = new LoneNode(
            Path.Combine(disk.Path, "data"), "--set", "kv.storage.min-free-space=0",
            "--set", "kv.storage.durability=async", "--set", "kv.storage.sync-interval=1h");
        await lone.Start(journal);
        await lone.Write();
        await lone.Node.Kill();
        await lone.Start(journal);

        await disk.CutPowerUnder(lone.Node);

        await lone.Start(journal);
        await lone.AssertHoldsAll();
    }

    private static async Task<IReadOnlyList<string>> ObjectionsAfterCuts(
        string journal, int cuts, params string[] settings)
    {
        using var disk = new LoopDisk();
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        var history = new History();
        await Start();
        for (var cut = 0; cut < cuts; cut++)
        {
            await using var load = new LoadDriver(
                [node.Url], history, quorum: (1, 1), seed: cut, keysPerWorker: 32, prefix: $"{cut}-");
            await load.WaitForProgress(500, Eventually.Patience);
            await disk.CutPowerUnder(node);
            await load.Stop();
            await Start();
            await load.ReadAll();
        }

        await node.Kill();
        return [.. HistoryChecker.Objections(history.Operations).Select(objection => $"{objection}")];

        Task Start()
        {
            node.Launch(node.Address, ["--set", "kv.storage.min-free-space=0", .. settings]);
            return node.WaitUntilReady();
        }
    }
}
