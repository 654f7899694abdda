using System.CommandLine;
using KvBench.Phases;

namespace KvBench.Volume;

/// <summary>Finds or prepares the folder of a large ring, and runs the chosen phases on it.</summary>
internal static class VolumeCommand
{
    /// <summary>
    /// The disk that a run needs, in times the data of a node: three nodes with their overhead, then a snapshot or a
    /// fourth node, and room for compactions.
    /// </summary>
    private const double DiskFactor = 5.5;

    /// <summary>With the defaults, a refill or a join would only show the limits that spare the clients.</summary>
    private static readonly string[] Unthrottled = ["kv.repair.move-rate=512MiB", "kv.repair.slow-request=500ms"];

    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "volume", "three nodes with much data: fill, read, restart, refill, snapshot, restore, join; needs Linux"));
        var megabytes = options.Number("--megabytes", "data on each node; less if the disk is too small", 10_000);
        var size = options.Number("--value-size", "bytes of each value; from 16 KiB on they go to blob files", 30_000);
        var only = options.Add(
            new Option<string[]>("--only") { AllowMultipleArgumentsPerToken = true }
                .AcceptOnlyFromAmong(VolumeBenchmark.Phases),
            "run only these phases");
        var data = options.Add(new Option<DirectoryInfo>("--data"), "keep the nodes' data here, and use what is there");
        var reading = options.Seconds(30, description: "length of the reading");
        var limit = options.Seconds(2_400, "--limit", "seconds after which a phase is given up, or the filling ends");
        var prefix = options.Add(
            new Option<string>("--snapshot-prefix"),
            $"save only these keys, and restore nothing; {Stock.Prefix}0 is a sixteenth");
        var (build, given) = (options.Build(), options.Settings("key=value for the nodes; may be repeated"));
        return options.Runs(async () =>
        {
            using var temporary = new TestFolder();
            var report = new Report("volume");
            var folder = data()?.FullName ?? temporary.Path;
            var stock = StockOf(folder, size());
            var logs = new NodeLogs(report, prefix: "");
            string[] settings = [.. given().Concat(Unthrottled).DistinctBy(setting => setting.Split('=')[0])];
            report.Note($"Values have {stock.ValueSize:N0} bytes. Nodes run with `{string.Join("`, `", settings)}`.");
            var entries = Fitting(megabytes() * 1_000_000L, folder, report) / stock.EntrySize;
            var plan = new VolumePlan(folder, entries, reading(), limit(), prefix());
            var nodes = LoggedRing.NewNodes(folder, stock.RemotePorts, build());
            await using var ring = new LoggedRing(nodes, settings, report, logs);
            await new VolumeBenchmark(ring, logs, stock, plan, report)
                .Run(only() is [_, ..] chosen ? chosen : VolumeBenchmark.Phases, options.Cancellation);
            return report.ToMarkdown();
        });
    }

    private static Stock StockOf(string folder, int valueSize)
    {
        var stock = Stock.Load(folder)
            ?? new Stock(valueSize, [.. Enumerable.Range(0, 4).Select(_ => FreePorts.Next())]);
        stock.Save(Directory.CreateDirectory(folder).FullName);
        // Ports are handed out in rising order, and those of an earlier run must not be handed out for anything else.
        SpinWait.SpinUntil(() => FreePorts.Next() >= stock.RemotePorts.Max());
        return stock;
    }

    /// <returns>The bytes for each node that the disk has room for, up to those wanted.</returns>
    private static long Fitting(long wanted, string folder, Report report)
    {
        var room = new DriveInfo(folder).AvailableFreeSpace + Disk.SizeOf(folder);
        var fitting = Math.Min(wanted, (long)(room / DiskFactor));
        if (fitting < wanted)
            report.Note($"**The disk has {room / 1e9:F1} GB, so a node is filled only to {fitting / 1e9:F1} GB.**");
        return fitting;
    }
}

/// <param name="Folder">Holds the nodes' folders, the stock's file, and for a while the snapshot.</param>
/// <param name="Entries">How many the filling aims at.</param>
/// <param name="Limit">For each phase.</param>
/// <param name="SnapshotPrefix">Null to save all keys.</param>
internal sealed record VolumePlan(
    string Folder, long Entries, TimeSpan Reading, TimeSpan Limit, string? SnapshotPrefix);
