using ConsoleTables;
using KvBench.Comparison;

namespace KvBench.Snapshots;

/// <summary>Times the bulk commands. Two builds take turns, and swap their order in each round.</summary>
/// <param name="builds">The one to measure, and perhaps a baseline.</param>
internal sealed class SnapshotBenchmark(string[] builds, int rounds, CancellationToken end)
{
    private readonly ConsoleTable _rates = Markdown.Table(
    [
        "values", "command", "MB/s", "entries/s", "its CPU time, s", "its memory, MiB",
        .. builds.Skip(1).Select(_ => "rate / baseline's"),
    ]);

    private readonly ConsoleTable _space = Markdown.Table(
        ["values", "disk space of", "bytes for each byte", .. builds.Skip(1).Select(_ => "space / baseline's")]);

    public async Task<string> Run(IEnumerable<SnapshotData> kinds)
    {
        foreach (var data in kinds)
        {
            using var folder = new TestFolder();
            var input = Path.Combine(folder.Path, "input.jsonl");
            var bytes = data.WriteTo(input);
            var runs = builds.Select((build, index) => new SnapshotRun(
                build, data, Directory.CreateDirectory(Path.Combine(folder.Path, $"{index}")).FullName, end)).ToList();
            // The runs heed Ctrl+C themselves, since they may have a ring of a restore to end.
            var states = await ComparisonCommand.Finish(
                Measure(runs, input), [.. runs.Select(run => run.Source)], CancellationToken.None);
            foreach (var command in SnapshotRun.Commands)
                AddRate(data, command, bytes, [.. runs.Select(run => run.CostOf(command))]);
            AddSpace(data, "a node's state", bytes, states);
            AddSpace(data, "the snapshot", bytes, [.. runs.Select(run => (double)run.SnapshotSize)]);
        }

        return $"{_rates.ToMarkDownString()}\n{_space.ToMarkDownString()}";
    }

    /// <returns>The bytes of a node's state in each run.</returns>
    private async Task<double[]> Measure(List<SnapshotRun> runs, string input)
    {
        foreach (var run in runs)
            await run.Fill(input);
        for (var round = 0; round < rounds; round++)
        {
            foreach (var command in SnapshotRun.Commands)
            {
                foreach (var run in round % 2 == 0 ? runs : Enumerable.Reverse(runs))
                    await run.Measure(command);
            }
        }

        return await Task.WhenAll(runs.Select(run => run.StopAndMeasureState()));
    }

    private void AddRate(SnapshotData data, string command, long bytes, SnapshotRun.Cost[] costs)
    {
        var (seconds, processor, memory) = costs[0];
        _rates.AddRow(
        [
            data.Title, command, $"{bytes / 1e6 / seconds:F1}", $"{data.Entries / seconds:N0}", $"{processor:F1}",
            $"{memory:F0}", .. costs.Skip(1).Select(baseline => $"{baseline.Seconds / seconds:F2}"),
        ]);
    }

    private void AddSpace(SnapshotData data, string what, long bytes, double[] sizes) => _space.AddRow(
        [data.Title, what, $"{sizes[0] / bytes:F2}", .. sizes.Skip(1).Select(baseline => $"{sizes[0] / baseline:F2}")]);
}
