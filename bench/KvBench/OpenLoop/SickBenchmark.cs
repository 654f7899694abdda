using System.Diagnostics;

namespace KvBench.OpenLoop;

/// <summary>
/// One of three nodes is sick, and requests go to the other two: how long they notice, and what it costs them.
/// </summary>
/// <param name="rate">Requests a second, half of them PUTs.</param>
internal sealed class SickBenchmark(string root, double rate) : IDisposable
{
    private static readonly TimeSpan Healthy = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Sick = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Window = TimeSpan.FromMilliseconds(100);

    /// <summary>99 of 100 requests are to be answered within so many milliseconds.</summary>
    private const double Limit = 50;

    private readonly Cluster _cluster = new(root);

    private IReadOnlyList<Server> Others => [.. _cluster.Nodes.Take(2)];

    public async Task<string> Run()
    {
        await _cluster.StartNodes(3);
        await Filler.Fill(_cluster.Nodes[0].Url, connections: 64);
        var table = Markdown.Table(
            "the third node", "p99 before", "noticed for", "p99 in the first 2 s", "p99 after 2 s",
            "p99 when it is well", "in use again after", "errors", "memory of the others");
        await WarmUp();
        table.AddRow(["is stopped (SIGSTOP)", .. await Measure(Stop)]);
        table.AddRow(["runs for 20 ms, stops for 200 ms, and so on", .. await Measure(Limp)]);
        return table.ToMarkDownString();
    }

    public void Dispose() => _cluster.Dispose();

    private async Task Stop(Task end)
    {
        _cluster.Nodes[2].Send(Signal.Stop);
        await end;
        _cluster.Nodes[2].Send(Signal.Continue);
    }

    /// <summary>Stops the third node for most of the time. It still answers every request and probe.</summary>
    private async Task Limp(Task end)
    {
        while (!end.IsCompleted)
        {
            await Stop(Task.Delay(200));
            await Task.Delay(20);
        }
    }

    private async Task WarmUp()
    {
        using var load = NewLoad();
        await load.Run(rate, Healthy);
        await load.Finish();
    }

    /// <param name="suffer">Makes the third node sick until a task ends.</param>
    /// <returns>The rest of a row.</returns>
    private async Task<object[]> Measure(Func<Task, Task> suffer)
    {
        using var load = NewLoad();
        var running = load.Run(rate, Healthy + Sick + Healthy);
        await Task.Delay(Healthy);
        var (fell, before) = (load.Now, Memory());
        await suffer(Task.Delay(Sick));
        var (rose, after) = (load.Now, Memory());
        var used = await UntilUsed();
        await running;
        await load.Finish();
        return Row(new Timeline(load.Done), fell, rose, used, $"{before} -> {after}");
    }

    private OpenLoad NewLoad() => new([.. Others.Select(node => node.Url)], new RequestMix(0.5), connections: 500);

    private static object[] Row(Timeline timeline, TimeSpan fell, TimeSpan rose, TimeSpan used, string memory)
    {
        var settled = fell + TimeSpan.FromSeconds(2);
        var noticed = timeline.Until(fell, rose, Window, due => Timeline.Percentile(due, 0.99) <= Limit);
        var errors = timeline.Between(TimeSpan.Zero, TimeSpan.MaxValue).Count(exchange => !exchange.IsSuccess);
        string P99(TimeSpan from, TimeSpan to) => $"{Timeline.Percentile(timeline.Between(from, to), 0.99):F1} ms";
        return
        [
            P99(TimeSpan.FromSeconds(1), fell), $"{noticed.TotalMilliseconds:F0} ms", P99(fell, settled),
            P99(settled, rose), P99(rose, TimeSpan.MaxValue), $"{used.TotalMilliseconds:F0} ms", errors, memory,
        ];
    }

    /// <summary>How long it takes until a write that needs all three nodes succeeds.</summary>
    private async Task<TimeSpan> UntilUsed()
    {
        using var http = new HttpClient { BaseAddress = _cluster.Nodes[0].Url };
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(5))
        {
            using var value = new StringContent("v");
            using var answer = await http.PutAsync("/v0/entity?id=all&ack=3&from=3&timeout=200", value);
            if (answer.IsSuccessStatusCode || clock.Elapsed > Healthy)
                return clock.Elapsed;
        }
    }

    private string Memory() => string.Join(", ", Others.Select(node => $"{node.Memory >> 20} MB"));
}
