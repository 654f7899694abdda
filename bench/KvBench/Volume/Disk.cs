using System.Diagnostics;
using KvTesting.Platform;

namespace KvBench.Volume;

/// <summary>What nodes keep on the disk, and write to it.</summary>
internal static class Disk
{
    /// <summary>Bytes a second. Nodes that write less run no flush or compaction.</summary>
    private const double QuietRate = 3e6;

    private static readonly TimeSpan Sample = Scale.Seconds(3);

    /// <summary>In bytes. A file that is deleted meanwhile counts as empty.</summary>
    public static long SizeOf(string folder) => new DirectoryInfo(folder)
        .EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Exists ? file.Length : 0);

    /// <summary>In bytes, since their processes began.</summary>
    public static long WrittenBy(IEnumerable<Node> nodes) =>
        nodes.Sum(node => LinuxProcess.Of(node.Process.Id).BytesWritten);

    /// <returns>How long the nodes went on writing.</returns>
    public static async Task<TimeSpan> UntilQuiet(IReadOnlyList<Node> nodes, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var since = clock.Elapsed;
            var before = WrittenBy(nodes);
            await Task.Delay(Sample, end);
            if (WrittenBy(nodes) - before < QuietRate * Sample.TotalSeconds)
                return since;
        }
    }
}
