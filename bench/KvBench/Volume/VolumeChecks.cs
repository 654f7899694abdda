using KvBench.Phases;

namespace KvBench.Volume;

/// <summary>What clients notice during a phase, and the state in which it leaves the nodes.</summary>
internal sealed class VolumeChecks(LoggedRing ring, NodeLogs logs, Stock stock, Report report)
{
    private const int LightRate = 50;

    /// <summary>For each node, and each way to read.</summary>
    private static readonly int SampleSize = Scale.Count(500);

    private static readonly DataSet Small = new(1_000, Prefix: "light/");

    /// <summary>Half reads of the stock and half small writes, through the two nodes that are never killed.</summary>
    public async Task UnderLightLoad(string phase, Func<Task> work)
    {
        var load = new Workload("light", (_, random) => stock.Count > 0 && random.Next(2) == 0
            ? new Verify(stock.Any(random))
            : Small.PutOf(random.Next(Small.Count), random));
        var working = Task.Run(work);
        var requests = await ring.Pace(servers: 2, load, LightRate, working);
        Set(phase, "light load: failed", $"{requests.Failed:N0} of {requests.Count:N0}");
        Set(phase, "its p99 ms", $"{requests.Latency(99):N0}");
        report.NoteFailures($"{phase}, light load", requests.Failures);
        await working;
    }

    public async Task After(string phase, CancellationToken end)
    {
        Set(phase, "warnings", $"{logs.NoteWarnings(phase, logs.Take()):N0}");
        var peaks = ring.Members.Select(node => node.IsRunning ? $"{node.Process.PeakMemory >> 20}" : "ended");
        Set(phase, "peak MiB since each node's start", string.Join("; ", peaks));
        if (stock.Count == 0)
            return;
        // A quorum would hide a replica that lacks entries.
        await Sample(phase, "bad reads of one copy", "&ack=1", end);
        await Sample(phase, "of a quorum", "", end);
        var sizes = ring.Members.Select(node => Disk.SizeOf(node.DataFolder)).ToList();
        Set(phase, "GB on disk", string.Join("; ", sizes.Select(size => $"{size / 1e9:F2}")));
        var perCopy = sizes.Sum() / (3.0 * stock.Count);
        Set(phase, "bytes for a copy of an entry", $"{perCopy:N0} ({perCopy / stock.EntrySize:F2} times)");
    }

    private async Task Sample(string phase, string column, string query, CancellationToken end)
    {
        var tally = new Tally();
        var nodes = ring.Members.Where(node => node.IsRunning).ToList();
        await Task.WhenAll(nodes.Select(async node =>
        {
            using var client = LoggedRing.ClientOf(node, query);
            for (var read = 0; read < SampleSize; read++)
            {
                end.ThrowIfCancellationRequested();
                tally.Add(await client.Ask(new Verify(stock.Any(Random.Shared))), latency: default, wait: default);
            }
        }));
        Set(phase, column, $"{tally.Failed:N0} of {nodes.Count * SampleSize:N0}");
        report.NoteFailures($"after {phase}, {column}", tally.Failures);
    }

    private void Set(string phase, string column, string text) => report.Set("phase", phase, column, text);
}
