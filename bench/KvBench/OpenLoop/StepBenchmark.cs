namespace KvBench.OpenLoop;

/// <summary>
/// Runs a load that the nodes can carry, triples it for a while, then drops below the first rate. Queues and failed
/// attempts from the overload must not keep the nodes from recovering.
/// </summary>
/// <param name="root">The repository.</param>
/// <param name="rate">Requests a second at first; null = half of what a closed loop reaches.</param>
internal sealed class StepBenchmark(string root, double? rate) : IDisposable
{
    private static readonly (string Name, double Load, TimeSpan Length)[] Phases =
    [
        ("x 1", 1, TimeSpan.FromSeconds(10)),
        ("x 3", 3, TimeSpan.FromSeconds(30)),
        ("x 0.8", 0.8, TimeSpan.FromSeconds(20)),
    ];

    /// <summary>The share of requests that must succeed before a node counts as recovered.</summary>
    private const double Recovered = 0.95;

    private readonly Cluster _cluster = new(root);

    public async Task<string> Run(string load)
    {
        await _cluster.StartNodes(3);
        foreach (var server in _cluster.Nodes)
            server.GiveWay();
        var node = _cluster.Nodes[0].Url;
        await Filler.Fill(node, connections: 64);
        var closed = await Wrk.With(root, connections: 64).Run(load, node, TimeSpan.FromSeconds(8));
        var start = rate ?? closed.RequestsPerSecond / 2;

        using var open = new OpenLoad(
            [.. _cluster.Nodes.Select(server => server.Url)], new RequestMix(load == "put" ? 1 : 0), connections: 4000);
        var begins = new List<TimeSpan>();
        foreach (var (_, factor, length) in Phases)
        {
            begins.Add(open.Now);
            await open.Run(start * factor, length);
        }

        begins.Add(open.Now);
        await open.Finish();
        return Report(load, closed, new Timeline(open.Done), begins);
    }

    public void Dispose() => _cluster.Dispose();

    private static string Report(string load, LoadResult closed, Timeline timeline, List<TimeSpan> begins)
    {
        var table = Markdown.Table(
            "load", "asked/s", "answered/s", "refused/s", "without an answer/s", "p50 ms", "p99 ms");
        for (var phase = 0; phase < Phases.Length; phase++)
        {
            var name = $"{load.ToUpperInvariant()} {Phases[phase].Name}";
            table.AddRow(Row(name, timeline, begins[phase], begins[phase + 1]));
        }

        var back = timeline.Until(
            begins[^2], begins[^1], TimeSpan.FromSeconds(1),
            due => due.Count(exchange => exchange.IsSuccess) >= Recovered * due.Count);
        return $"{table.ToMarkDownString()}\nClosed loop of 64 connections: {closed.RequestsPerSecond:N0}/s. "
            + $"After the step, {Recovered:P0} of what is asked succeeds again within {back.TotalSeconds:F0} s.\n";
    }

    private static object[] Row(string name, Timeline timeline, TimeSpan from, TimeSpan to)
    {
        var due = timeline.Between(from, to);
        string PerSecond(Func<Exchange, bool> kind) => $"{due.Count(kind) / (to - from).TotalSeconds:N0}";
        return
        [
            name, PerSecond(_ => true), PerSecond(exchange => exchange.IsSuccess),
            PerSecond(exchange => exchange.Status is 503),
            PerSecond(exchange => !exchange.IsSuccess && exchange.Status is not 503),
            $"{Timeline.Percentile(due, 0.5):F1}", $"{Timeline.Percentile(due, 0.99):F1}",
        ];
    }
}
