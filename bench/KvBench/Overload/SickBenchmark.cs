using System.Diagnostics;

namespace KvBench.Overload;

/// <summary>
/// One of three nodes is sick, and requests go to the other two: how long they notice, and what it costs them.
/// </summary>
/// <param name="rate">Requests a second, half of them PUTs.</param>
internal sealed class SickBenchmark(double rate)
{
    /// <summary>99 of 100 requests are to be answered within this many milliseconds.</summary>
    private const double Limit = 50;

    private static readonly TimeSpan Healthy = Scale.Seconds(8);
    private static readonly TimeSpan Sick = Scale.Seconds(15);
    private static readonly TimeSpan Onset = Scale.Seconds(2);
    private static readonly TimeSpan Window = TimeSpan.FromMilliseconds(100);

    public async Task<string> Run()
    {
        await using var ring = new NodeRing();
        await ring.Start();
        await ring.Fill(DataSet.Usual);
        await ring.Load(DataSet.Usual.Mix("warm-up", puts: 0.5), Task.Delay(Scale.Seconds(20)), ring.Ways[^1]);
        var table = Markdown.Table(
            "the third node", "p99 before", "noticed for", $"p99 in the first {Onset.TotalSeconds} s", "p99 later",
            "p99 when it is well", "in use again after", "errors", "memory of the others");
        table.AddRow(["is stopped (SIGSTOP)", .. await Measure(ring, Stop)]);
        table.AddRow(["runs for 20 ms, stops for 200 ms, and so on", .. await Measure(ring, Limp)]);
        return table.ToMarkDownString();
    }

    private static async Task Stop(Node node, Task end)
    {
        node.Pause();
        await end;
        node.Resume();
    }

    /// <summary>Stops the node for most of the time. It still answers every request and probe.</summary>
    private static async Task Limp(Node node, Task end)
    {
        while (!end.IsCompleted)
        {
            await Stop(node, Task.Delay(200));
            await Task.Delay(20);
        }
    }

    private static string Memory(Ring ring) =>
        string.Join(", ", ring.Processes.Take(2).Select(node => $"{node.Memory >> 20} MiB"));

    private static string P99(Timeline phase) => $"{phase.Latency(99):F1} ms";

    /// <param name="suffer">Makes a node sick until a task ends.</param>
    /// <returns>The rest of a row.</returns>
    private async Task<object[]> Measure(NodeRing ring, Func<Node, Task, Task> suffer)
    {
        using var load = new PacedLoad(servers: 2, ring.Connect, DataSet.Usual.Mix("steady", puts: 0.5));
        var before = await load.Run(rate, Healthy);
        var memoryBefore = Memory(ring);
        var sick = await load.Run(rate, suffer(ring.Nodes[2], Task.Delay(Sick)));
        var memory = Memory(ring);
        var recovering = load.Run(rate, Healthy);
        var clock = Stopwatch.StartNew();
        await ring.WaitUntilWhole();
        var used = clock.ElapsedMilliseconds;
        var after = await recovering;
        await load.Finish();
        return
        [
            P99(before), $"{sick.Until(Window, due => due.Latency(99) <= Limit).TotalMilliseconds:F0} ms",
            P99(sick.Between(TimeSpan.Zero, Onset)), P99(sick.Between(Onset, sick.Length)), P99(after), $"{used} ms",
            before.Failed + sick.Failed + after.Failed, $"{memoryBefore} -> {memory}",
        ];
    }
}
