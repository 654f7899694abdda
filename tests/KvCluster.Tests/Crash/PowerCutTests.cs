using KvTesting.Platform;

namespace KvCluster.Tests.Crash;

/// <summary>Unlike kill -9, a power cut also loses what the node has written but not synced.</summary>
[Needs(Need.LoopDevices)]
public sealed class PowerCutTests
{
    [Fact]
    public async Task No_acknowledged_write_is_lost() => Assert.Empty(await ObjectionsAfterCuts(
        LongRun.Number("KV_POWER_CUTS", 2), CrashSettings.RestlessStorage));

    /// <summary>The control: a cut that lost nothing here would prove nothing above.</summary>
    [Fact]
    public async Task Asynchronous_durability_loses_writes() => Assert.NotEmpty(await ObjectionsAfterCuts(
        1, "--set", "kv.storage.durability=async", "--set", "kv.storage.sync-interval=1h"));

    private static async Task<IReadOnlyList<string>> ObjectionsAfterCuts(int cuts, params string[] settings)
    {
        using var disk = new LoopDisk();
        using var node = new Node("node", Path.Combine(disk.Path, "data"));
        var history = new History();
        await Start();
        for (var cut = 0; cut < cuts; cut++)
        {
            await using var load = new LoadDriver(
                [node.Url], history, quorum: (1, 1), seed: cut, keysPerWorker: 32, prefix: $"{cut}-");
            await load.WaitForProgress(500, Eventually.Patience);
            // A node that still ran would see its disk fail, which no machine without power does.
            node.Pause();
            await Eventually.Holds(() => LinuxProcess.Of(node.Process.Id).IsPaused, "the node is paused");
            disk.CutPower();
            await node.Kill();
            await load.Stop();
            disk.Remount();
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
