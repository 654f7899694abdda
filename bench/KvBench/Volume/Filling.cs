using System.Diagnostics;
using KvBench.Phases;

namespace KvBench.Volume;

/// <summary>
/// Writes the entries that a stock lacks, a tenth at a time. Each write waits for all three replicas, so that none
/// falls behind, and is repeated if it fails.
/// </summary>
/// <param name="folder">The stock is saved there after each tenth.</param>
internal sealed class Filling(LoggedRing ring, Stock stock, string folder, Report report)
{
    private const int Callers = 32;

    /// <param name="limit">After this long it makes do with the entries that it has written.</param>
    public async Task Run(long target, TimeSpan limit, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        var first = stock.Count;
        for (var tenth = 1; tenth <= 10 && clock.Elapsed < limit; tenth++)
        {
            if (target * tenth / 10 > stock.Count)
                await Write($"tenth {tenth}", target * tenth / 10, () => clock.Elapsed < limit, end);
        }

        if (stock.Count < target)
            report.Note($"**The filling has run out of time** at {stock.Count:N0} of {target:N0} entries");
        var megabytes = (stock.Count - first) * stock.EntrySize / 1e6;
        report.Set("filling", "all", "s", $"{clock.Elapsed.TotalSeconds:F0}");
        report.Set("filling", "all", "PUTs a second", $"{(stock.Count - first) / clock.Elapsed.TotalSeconds:N0}");
        report.Set("filling", "all", "MB a second", $"{megabytes / clock.Elapsed.TotalSeconds:F1}");
    }

    private async Task Write(string row, long until, Func<bool> hasTime, CancellationToken end)
    {
        var tally = new Tally();
        var clock = Stopwatch.StartNew();
        var next = stock.Count;
        var used = ring.Processor;
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(async caller =>
        {
            using var client = LoggedRing.ClientOf(ring.Nodes[caller % ring.Size], "&ack=3");
            while (hasTime() && Interlocked.Increment(ref next) - 1 is var number && number < until)
                await Store(client, stock.PutOf(number), tally, end);
        }));
        var seconds = clock.Elapsed.TotalSeconds;
        var written = Math.Min(next, until) - stock.Count;
        stock.Count += written;
        stock.Save(folder);
        report.Set("filling", row, "s", $"{seconds:F0}");
        report.Set("filling", row, "PUTs a second", $"{written / seconds:N0}");
        report.Set("filling", row, "MB a second", $"{written * stock.EntrySize / 1e6 / seconds:F1}");
        report.Set("filling", row, "p99 ms", $"{tally.Latency(99):N0}");
        report.Set("filling", row, "failed", $"{tally.Failed:N0}");
        report.Set("filling", row, "cores", $"{(ring.Processor - used).TotalSeconds / seconds:F2}");
        report.NoteFailures(row, tally.Failures);
    }

    private static Task Store(NodeClient client, Put put, Tally tally, CancellationToken end) => Eventually.Holds(
        async () =>
        {
            end.ThrowIfCancellationRequested();
            var sent = Stopwatch.GetTimestamp();
            var answer = await client.Ask(put);
            tally.Add(answer, Stopwatch.GetElapsedTime(sent), wait: default);
            return answer;
        },
        answer => answer.IsSuccess, $"writing {put.Key}", Eventually.Patience, everyMs: 200);
}
