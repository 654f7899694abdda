using System.Diagnostics;
using KvTesting.Banking;
using Xunit.Abstractions;

namespace KvCluster.Tests.Releases;

/// <summary>
/// Checks what the simulation lacks: threads, sockets and TLS, beside nodes of the last release.
/// <c>KV_MIXED_SECONDS=1800</c> repeats the faults for this long.
/// </summary>
public sealed class MixedRingTests(ITestOutputHelper output) : IDisposable
{
    /// <summary>Such a value crosses in a frame of its own, in several reads.</summary>
    private const int LargeSize = 300_000;

    private readonly Random _random = new(LongRun.Number("KV_MIXED_SEED", 1));

    private readonly Cluster _cluster =
        new(new RingOptions { IsSecure = true, CanSlowLinks = true, JoinsCluster = false });

    public void Dispose() => _cluster.Dispose();

    [Fact, Needs(Need.Releases)]
    public async Task Histories_and_accounts_hold_while_nodes_are_killed_paused_and_cut_off()
    {
        var released = new ReleasedBuild(ReleasedBuild.Latest);
        await released.Make();
        _cluster[0].Binary = _cluster[1].Binary = released.Node;
        _cluster[2].Variables["KV_LOOPS"] = "4";
        _cluster[3].Journal = "segments";
        await _cluster.StartStopped();

        var (clock, round) = (Stopwatch.StartNew(), 0);
        do
            await RunRound($"round{round++}/");
        while (clock.Elapsed.TotalSeconds < LongRun.Number("KV_MIXED_SECONDS", 0));
    }

    private async Task RunRound(string prefix)
    {
        var (history, bank) = (new History(), new Bank($"{prefix}bank/", Accounts: 16));
        var tellers = NewClients(timeoutSeconds: 60);
        await bank.Open(tellers[0]);
        await using var transfers = new BankLoad(bank, tellers, clients: 1);
        await using var small = new LoadDriver(NewClients(), history, prefix: prefix) { IsLight = true };
        await using var large = new LoadDriver(
            NewClients(), history, workers: 1, keysPerWorker: 2, prefix: $"{prefix}large/", valueSize: LargeSize);

        Func<Node, Func<Task>, Task>[] faults = [Kill, Pause, CutOff];
        _random.Shuffle(faults);
        foreach (var fault in faults)
        {
            var node = _cluster[_random.Next(_cluster.Nodes.Count)];
            await fault(node, () => small.WaitForProgress(_random.Next(20, 200), Eventually.Patience));
            await Task.WhenAll(
                small.WaitForProgress(300, Eventually.Patience), transfers.WaitForProgress(transfers: 3));
        }

        await Task.WhenAll(small.Stop(), large.Stop(), transfers.StopAndCheck());
        await Task.WhenAll(small.ReadAll(), large.ReadAll());
        Array.ForEach(tellers, teller => teller.Dispose());
        Assert.Empty(HistoryChecker.Objections(history.Operations));
        output.WriteLine($"{prefix}: {history.Operations.Count} operations; {transfers}");
    }

    /// <summary>They give up on a paused node, or all would soon wait for it.</summary>
    private RawClient[] NewClients(int timeoutSeconds = 1) =>
    [
        .. _cluster.Nodes.Select(node =>
        {
            var http = _cluster.NewHttpClient();
            http.Timeout = TimeSpan.FromSeconds(timeoutSeconds);
            return new RawClient(_cluster.UrlOf(node), http);
        }),
    ];

    private async Task Kill(Node node, Func<Task> progress)
    {
        await node.Kill();
        await progress();
        await _cluster.Restart(node);
    }

    private static async Task Pause(Node node, Func<Task> progress)
    {
        node.Pause();
        await progress();
        node.Resume();
    }

    private async Task CutOff(Node node, Func<Task> progress)
    {
        _cluster.LinkTo(node).Cut();
        await progress();
        _cluster.LinkTo(node).Heal();
    }
}
