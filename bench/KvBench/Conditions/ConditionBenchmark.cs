using System.Globalization;
using Akka.Kv.Client;
using Calibration;
using ConsoleTables;

namespace KvBench.Conditions;

/// <summary>Measures conditional writes on three nodes, in turn with plain ones from the same clients.</summary>
internal sealed class ConditionBenchmark(string root, TimeSpan window, int rounds)
{
    private const int Separate = 64;
    private const int Contending = 16;

    public static readonly string[] Topics = ["plain", "own", "hot", "counter"];

    private readonly ConsoleTable _table = Markdown.Table(
        "load", "clients", "writes/s", "of plain PUT", "us of processor time", "ballots a write", "412s", "errors",
        "fewest of a client", "most", "longest wait ms");

    /// <param name="baseline">The node of another build; null = none.</param>
    /// <param name="only">One of <see cref="Topics"/>; null = all.</param>
    public async Task<string> Run(string? baseline, string? only)
    {
        var plain = baseline is not null && only is null or "plain" ? await Against(baseline) : "";
        if (only is not "plain")
            await Conditional(only);
        var conditional = _table.Rows.Count == 0 ? "" : _table.ToMarkDownString() + "\n";
        var handOver = CacheLine.HandOversPerSecond() / 1e6;
        return $"{conditional}{plain}\nCache-line hand-over: {handOver:F1} M/s.\n";
    }

    /// <summary>Both rings have the same age and, if the baseline knows conditional writes, the same level.</summary>
    private async Task<string> Against(string build)
    {
        using var ring = new Cluster(root);
        using var baseline = new Cluster(root) { Build = build };
        await Task.WhenAll(ring.StartNodes(3), baseline.StartNodes(3));
        await Task.WhenAll(EnableConditions(ring.Url), EnableConditions(baseline.Url, mayLackThem: true));
        var turn = TimeSpan.FromSeconds(1);
        return await new RingComparison(root, turn, RingComparison.Compiling, (int)(window * rounds / turn))
            .Run(("this build", ring), ("baseline", baseline));
    }

    private async Task Conditional(string? only)
    {
        using var ring = new Cluster(root);
        await ring.StartNodes(3);
        await EnableConditions(ring.Url);
        if (only is null or "own")
            await OnSeparateKeys(ring.Nodes);
        if (only is null or "hot")
            await OnOneKey(ring.Nodes);
        if (only is null or "counter")
            await OnOneCounter(ring.Nodes);
    }

    /// <summary>The first conditional write raises the ring's level. Plain requests are measured after that.</summary>
    private static async Task EnableConditions(Uri node, bool mayLackThem = false)
    {
        using var writer = new Writer(node, "first");
        for (var tries = 1; await writer.PutIfUnchanged() is not (201 or 412) and var status; tries++)
        {
            if (mayLackThem && status == 400)
                return;
            if (tries == 30)
                throw new InvalidOperationException($"the ring still answers a conditional write with {status}");
            await Task.Delay(TimeSpan.FromSeconds(1));
        }
    }

    private async Task OnSeparateKeys(IReadOnlyList<Server> nodes)
    {
        Writer[] writers = [.. Enumerable.Range(0, Separate).Select(i => new Writer(nodes[0].Url, $"own{i}"))];
        await Compare(
            warmUp: TimeSpan.FromSeconds(15),
            ("own keys, plain PUT", ClientLoad.Of(nodes, writers, writer => writer.Put())),
            ("own keys, If-Match", ClientLoad.Of(nodes, writers, writer => writer.PutIfUnchanged())));
        Array.ForEach(writers, writer => writer.Dispose());
    }

    private async Task OnOneKey(IReadOnlyList<Server> nodes)
    {
        Writer[] On(string key) =>
            [.. Enumerable.Range(0, Contending).Select(i => new Writer(nodes[i % nodes.Count].Url, key))];

        var (writers, counters) = (On("hot"), On("counter"));
        await Compare(
            warmUp: TimeSpan.FromSeconds(4),
            ("one key, plain PUT", ClientLoad.Of(nodes, writers, writer => writer.Put())),
            ("one key, GET and If-Match", ClientLoad.Of(nodes, counters, writer => writer.Increment())),
            ("one key, If-Match: *", ClientLoad.Of(nodes, writers, writer => writer.PutIfPresent())));
        Array.ForEach([.. writers, .. counters], writer => writer.Dispose());
    }

    /// <summary>Each client is a .NET client of its own that knows all nodes, as in separate processes.</summary>
    private async Task OnOneCounter(IReadOnlyList<Server> nodes)
    {
        string[] urls = [.. nodes.Select(node => node.Url.AbsoluteUri)];
        KvClient[] clients = [.. Enumerable.Range(0, Contending).Select(_ => new KvClient(urls))];
        await Compare(
            warmUp: TimeSpan.FromSeconds(12),
            ("one key, PutAsync", Load(kv => kv.PutAsync("put", "1"))),
            ("one key, UpdateAsync", Load(kv => kv.UpdateTextAsync("updated", Successor))),
            ("one key, IncrementAsync", Load(kv => kv.IncrementAsync("incremented"))));
        Array.ForEach(clients, kv => kv.Dispose());

        ClientLoad Load(Func<KvClient, Task> write) => ClientLoad.OfCalls(nodes, clients, write);

        static string Successor(string? count) => $"{long.Parse(count ?? "0", CultureInfo.InvariantCulture) + 1}";
    }

    /// <param name="loads">The first is the plain one.</param>
    private async Task Compare(TimeSpan warmUp, params (string Name, ClientLoad Load)[] loads)
    {
        foreach (var (name, load) in loads)
        {
            Console.WriteLine($"warming up: {name}");
            await load.WarmUp(warmUp);
        }

        foreach (var (_, load) in Enumerable.Repeat(loads, rounds).SelectMany(round => round))
            await load.Measure(window);
        foreach (var (name, load) in loads)
        {
            _table.AddRow(
                name, load.Clients, $"{load.PerSecond:N0}",
                $"{load.PerSecond / loads[0].Load.PerSecond:P0}", $"{load.Microseconds:N0}",
                $"{load.BallotsPerWrite:F1}", load.Refusals, load.Errors, load.Successes.Min(), load.Successes.Max(),
                $"{load.LongestWait.TotalMilliseconds:N0}");
        }
    }
}
