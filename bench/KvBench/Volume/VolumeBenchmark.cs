using System.Diagnostics;
using KvBench.Phases;

namespace KvBench.Volume;

/// <summary>The phases of a ring with much data. The join is the last, since it leaves a ring of four.</summary>
internal sealed class VolumeBenchmark(LoggedRing ring, NodeLogs logs, Stock stock, VolumePlan plan, Report report)
{
    public static readonly string[] Phases = ["fill", "read", "restart", "refill", "snapshot", "restore", "join"];

    /// <summary>The index of the node that is killed.</summary>
    private const int Victim = 2;

    /// <summary>For the steps around a phase, and for the compactions after the filling.</summary>
    private static readonly TimeSpan ShortLimit = TimeSpan.FromMinutes(2);

    private readonly VolumeChecks _checks = new(ring, logs, stock, report);
    private readonly VolumeSnapshot _snapshot = new(ring, stock, plan, report);

    public async Task Run(string[] chosen, CancellationToken cancellation)
    {
        var runner = new PhaseRunner(report, cancellation);
        foreach (var phase in Phases.Intersect(chosen))
        {
            await runner.Run($"getting ready for {phase}", ShortLimit, ring.Start);
            if (phase is "restore" or "join" && ring.Members.Contains(ring.Spare))
                await runner.Run("undoing the last join", plan.Limit, Leave);
            var limit = phase == "fill" ? plan.Limit + ShortLimit : plan.Limit;
            await runner.Run(phase, limit, end => Measure(phase, end));
            await runner.Run($"checks after {phase}", ShortLimit, end => _checks.After(phase, end));
        }
    }

    private async Task Measure(string phase, CancellationToken end)
    {
        if (phase != "fill" && stock.Count == 0)
            throw new InvalidOperationException("the ring has no entries: run the phase fill, with the same --data");
        // Gives the journal something to replay.
        if (phase == "restart")
            await ring.Load(new Workload("PUT", (_, random) => stock.Any(random)), Task.Delay(Scale.Seconds(3), end));
        // No node serves clients during a restore.
        await (phase == "restore" ? _snapshot.Restore(end) : _checks.UnderLightLoad(phase, () => Work(phase, end)));
    }

    private Task Work(string phase, CancellationToken end) => phase switch
    {
        "fill" => Fill(end),
        "read" => Read(end),
        "restart" => Restart(end),
        "refill" => Refill(end),
        "snapshot" => _snapshot.Save(end),
        _ => Join(end),
    };

    private async Task Fill(CancellationToken end)
    {
        var first = stock.Count;
        var written = Disk.WrittenBy(ring.Members);
        await new Filling(ring, stock, plan.Folder, report).Run(plan.Entries, plan.Limit, end);
        Set("fill: entries; GB of keys and values", $"{stock.Count:N0}; {stock.Count * stock.EntrySize / 1e9:F2}");
        Set("fill: s of compactions afterwards", await Disk.UntilQuiet(ring.Members, end));
        var times = (Disk.WrittenBy(ring.Members) - written) / (3.0 * (stock.Count - first) * stock.EntrySize);
        Set("fill: bytes written for each byte stored", $"{times:F1}");
    }

    private async Task Read(CancellationToken end)
    {
        var load = new Workload("GET", (_, random) => new Verify(stock.Any(random)));
        var tally = await ring.Load(load, Task.Delay(plan.Reading, end));
        Set("read: GETs a second", $"{tally.Total.Rate:N0}");
        Set("read: p50; p99, ms", $"{tally.Latency(50):F1}; {tally.Latency(99):F1}");
        Set("read: failed", $"{tally.Failed:N0}");
        report.NoteFailures("read", tally.Failures);
    }

    private async Task Restart(CancellationToken end)
    {
        await ring.Kill(Victim);
        Set("restart after a kill: s until ready", await TimeStart(ring.Nodes[Victim], joins: false, end));
    }

    private async Task Refill(CancellationToken end)
    {
        var node = ring.Nodes[Victim];
        await ring.Wipe(Victim);
        var took = await TimeStart(node, joins: true, end);
        Set("refill: s until ready", took);
        var megabytes = await Ring.Metric(node.Url, "kv_repair_copied_bytes_total") / 1e6;
        Set("refill: MB copied; a second", $"{megabytes:N0}; {megabytes / took.TotalSeconds:F1}");
        Set("refill: s of compactions afterwards", await Disk.UntilQuiet(ring.Members, end));
        Set("refill: GB that the node wrote", $"{Disk.WrittenBy([node]) / 1e9:F2}");
    }

    private async Task Join(CancellationToken end)
    {
        await Disk.UntilQuiet(ring.Members, end);
        var before = ring.Founders.Select(node => Disk.WrittenBy([node])).ToList();
        var clock = Stopwatch.StartNew();
        try
        {
            Set("join: s until the node is ready", await TimeStart(ring.Spare, joins: true, end));
            Set("join: s until all have cleaned up", await ring.UntilAtRest(clock, end));
            Set("join: s of compactions afterwards", await Disk.UntilQuiet(ring.Members, end));
        }
        finally
        {
            var written = ring.Founders.Zip(before, (node, was) => $"{(Disk.WrittenBy([node]) - was) / 1e9:F2}");
            Set("join: GB that each old node wrote", string.Join("; ", written));
        }
    }

    private async Task Leave(CancellationToken end)
    {
        string[] pbm = [KvNodeBinary.Pbm, $"127.0.0.1:{ring.Nodes[0].PbmPort}", "kv"];
        await report.Execute([.. pbm, "leave", ring.Spare.Address], end);
        await report.Execute([.. pbm, "moves", "--wait"], end);
        await ring.Wipe(ring.Size);
    }

    private async Task<TimeSpan> TimeStart(Node node, bool joins, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        await ring.Launch(node, joins);
        await ring.UntilReady(node, end);
        return clock.Elapsed;
    }

    private void Set(string row, TimeSpan time) => Set(row, $"{time.TotalSeconds:F1}");

    private void Set(string row, string text) => report.Set("figure", row, "value", text);
}
