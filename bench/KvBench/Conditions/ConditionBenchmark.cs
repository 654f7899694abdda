using Akka.Kv.Client;

namespace KvBench.Conditions;

/// <summary>Rival writes to one key. Each caller has a .NET client of its own, as in separate processes.</summary>
internal static class ConditionBenchmark
{
    private const int Callers = 16;

    private static readonly (string Name, Func<KvClient, Task> Call)[] Writes =
    [
        ("PutAsync", kv => kv.PutAsync("put", "1")),
        ("UpdateAsync", kv => kv.UpdateTextAsync("updated", count => $"{long.Parse(count ?? "0") + 1}")),
        ("IncrementAsync", kv => kv.IncrementAsync("incremented")),
    ];

    public static async Task<string> Run(TimeSpan turn, int rounds)
    {
        await using var ring = new NodeRing();
        await ring.Start();
        string[] urls = [.. ring.Nodes.Select(node => node.Url.AbsoluteUri)];
        KvClient[] clients = [.. Enumerable.Range(0, Callers).Select(_ => new KvClient(urls))];
        var loads = Array.ConvertAll(Writes, write => (write.Name, ClosedLoop.Of(clients, write.Call), new Tally()));
        foreach (var (_, loop, _) in loads)
            await loop.Run(Scale.Seconds(12));
        foreach (var (_, loop, tally) in Enumerable.Repeat(loads, rounds).SelectMany(round => round))
            await ring.Measure(loop, turn, tally);
        Array.ForEach(clients, kv => kv.Dispose());

        var table = Markdown.Table("call", "writes/s", "us of CPU time", "errors", "longest wait ms");
        foreach (var (name, _, tally) in loads)
        {
            table.AddRow(
                name, $"{tally.Total.Rate:N0}", $"{tally.Total.ServerTime:N0}", tally.Failed,
                $"{tally.LongestWait.TotalMilliseconds:N0}");
        }

        return table.ToMarkDownString();
    }
}
