using System.Diagnostics;
using KvBench.Phases;

namespace KvBench.Volume;

/// <summary>Saves a large ring, and founds it again from that snapshot.</summary>
internal sealed class VolumeSnapshot(LoggedRing ring, Stock stock, VolumePlan plan, Report report)
{
    private readonly string _place = Path.Combine(plan.Folder, "snapshot");

    /// <summary>A snapshot of all keys stays for <see cref="Restore"/>.</summary>
    public async Task Save(CancellationToken end)
    {
        await Delete();
        var urls = string.Join(',', ring.Founders.Select(node => node.Url));
        string[] prefix = plan.SnapshotPrefix is { } some ? ["--prefix", some] : [];
        var clock = Stopwatch.StartNew();
        await report.Execute([ring.Spare.Binary, "snapshot", "save", _place, .. prefix, "--url", urls], end);
        Set("snapshot: s to save it and read it back", $"{clock.Elapsed.TotalSeconds:F1}");
        Set("snapshot: GB", $"{Disk.SizeOf(_place) / 1e9:F2}");
        if (plan.SnapshotPrefix is not null)
            await Delete();
    }

    /// <summary>Empties all nodes, and starts them with the snapshot.</summary>
    public async Task Restore(CancellationToken end)
    {
        if (!Directory.Exists(_place))
        {
            report.Note("**Nothing was restored**: that needs the phase snapshot, without `--snapshot-prefix`.");
            return;
        }

        await Task.WhenAll(Enumerable.Range(0, ring.Size).Select(ring.Wipe));
        var clock = Stopwatch.StartNew();
        foreach (var node in ring.Founders)
            await ring.Launch(node, joins: false, "--restore", _place);
        await ring.Start(end);
        var (seconds, bytes) = (clock.Elapsed.TotalSeconds, (double)stock.Count * stock.EntrySize);
        Set("restore: s until all are ready; MB a second", $"{seconds:F1}; {bytes / 1e6 / seconds:F1}");
        var copies = ring.Size * bytes;
        Set("restore: a node's CPU time, s for each GB", $"{ring.Processor.TotalSeconds / copies * 1e9:F1}");
        await Disk.UntilQuiet(ring.Members, end);
        Set("restore: bytes written for each byte stored", $"{Disk.WrittenBy(ring.Members) / copies:F2}");
        await Delete();
    }

    private Task Delete() =>
        Directory.Exists(_place) ? Task.Run(() => Directory.Delete(_place, recursive: true)) : Task.CompletedTask;

    private void Set(string row, string text) => report.Set("figure", row, "value", text);
}
