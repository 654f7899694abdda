using System.Diagnostics;
using KvMessages;
using KvNode.Storage.Rocks;
using KvNode.Storage.State;
using KvNode.Tests.Storage.Rocks;
using Xunit.Abstractions;

namespace KvNode.Tests.Storage.Trees;

/// <summary>Prints what the index costs in RocksDB. Run it alone, with <c>KV_INDEX_ENTRIES=1000000</c>.</summary>
public sealed class IndexCostTests(ITestOutputHelper output)
{
    private const int Group = 20;

    private static readonly int Entries = LongRun.Number("KV_INDEX_ENTRIES", 1_000) / Group * Group;

    /// <summary>Several rounds over a small state, so that its compactions count too.</summary>
    private static readonly int Overwrites = Math.Min(5 * Entries, 1_000_000);

    [Fact]
    public void New_keys_and_overwrites_are_all_counted()
    {
        // In a short run the first pair pays for JIT compilation.
        bool[] passes = Entries > 1_000_000 ? [false, true] : [false, true, false, true];
        foreach (var isIndexed in passes)
        {
            using var folder = new RocksFolder();
            using var table = RocksTable.Open(new RocksSettings(
                folder.State, Samples.Settings.MemtableSize, Samples.Settings.PageCache, CheckBelow: 0,
                MustExist: false));
            var state = isIndexed
                ? IndexCheck.Built(new DirectState(table, long.MaxValue))
                : null;
            var (added, overwritten) = (Write(table, state, 0, Entries), Write(table, state, Entries, Overwrites));
            var files = new DirectoryInfo(folder.State).GetFiles("*.sst").Where(file => file.Exists);
            output.WriteLine(
                $"index {isIndexed}: new key {added}; overwrite {overwritten}; {Environment.WorkingSet >> 20} MiB of "
                + $"memory, {files.Sum(file => file.Length) >> 20} MiB of files");
            if (state is not null)
                Ask(state);
        }
    }

    private static string Write(RocksTable table, DirectState? state, int start, int count)
    {
        var began = Environment.CpuUsage.TotalTime;
        var applying = new Stopwatch();
        for (var first = start; first < start + count; first += Group)
        {
            Entry[] group =
            [
                .. Enumerable.Range(first, Group).Select(i => Samples.Put(Scattered(i % Entries), i + 1, size: 100)),
            ];
            applying.Start();
            table.Apply(group, table.Mark.SequenceNr + 1);
            applying.Stop();
            if ((first + Group) % Samples.Settings.FlushAfterEvents == 0)
                _ = state?.Flush() ?? table.Flush();
        }

        var used = Environment.CpuUsage.TotalTime - began;
        return $"{used.TotalMicroseconds / count:F1} us of CPU time "
            + $"({applying.Elapsed.TotalMicroseconds / count:F1} us elapsed in Apply)";
    }

    private static string Scattered(int number) => $"key{(uint)number * 2_654_435_761u:d10}";

    private void Ask(DirectState state)
    {
        var watch = Stopwatch.StartNew();
        Assert.Equal(Entries, IndexCheck.Count(state));
        var roots = watch.Elapsed;
        var listed = state.Index.List(7, IndexCheck.AllBuckets, after: null, limit: 1_000).Count;
        output.WriteLine(
            $"all roots {roots.TotalMilliseconds:F1} ms; {listed} digests "
            + $"{(watch.Elapsed - roots).TotalMilliseconds:F1} ms");
    }
}
