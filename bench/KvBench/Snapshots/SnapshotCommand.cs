using System.CommandLine;

namespace KvBench.Snapshots;

internal static class SnapshotCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "snapshots", "the rates of save, verify, export and restore, and disk space; needs GNU time"));
        var megabytes = options.Number("--megabytes", "how much JSON is stored, and how much random data", 200);
        var entries = options.Number("--entries", "how many small values are stored", 1_000_000, least: 2);
        var only = options.Add(
            new Option<string[]>("--only") { AllowMultipleArgumentsPerToken = true }
                .AcceptOnlyFromAmong("json", "random", "small"),
            "measure these kinds of value");
        var (rounds, build) = (options.Rounds(2), options.Build());
        var baseline = options.Add(
            new Option<FileInfo>("--baseline").AcceptExistingOnly(), "the published KvNode.dll of another build");
        return options.Runs(() =>
        {
            string[] builds = baseline() is { } other ? [build(), other.FullName] : [build()];
            var data = SnapshotData.All(megabytes(), entries())
                .Where(kind => only() is not [_, ..] named || named.Contains(kind.Name));
            return new SnapshotBenchmark(builds, rounds(), options.Cancellation).Run(data);
        });
    }
}
