using System.CommandLine;

namespace KvBench.Comparison;

/// <summary>The default command: which rings it compares, and how.</summary>
internal static class ComparisonCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new RootCommand(
            "Compares a ring of our nodes with etcd, or with variants of itself, in turn and under the same loads."));
        var only = options.Add(
            new Option<string[]>("--only") { AllowMultipleArgumentsPerToken = true }
                .AcceptOnlyFromAmong([.. ComparisonOptions.Rows]),
            "measure only these rows");
        var seconds = options.OptionalNumber("--seconds", "length of each turn [default: 3; without etcd 10]");
        var rounds = options.OptionalNumber("--rounds", "turns for each ring and row [default: 4; without etcd 8]");
        var trials = options.OptionalNumber("--trials", "short turns for each way to ask a store [default: --rounds]");
        var warmUp = options.WarmUpLimit();
        var keys = options.Number("--keys", "keys with small values, and YCSB's records", 100_000, Workloads.BatchSize);
        var newRings = Rings(options, comparesJournals: true);
        var chart = options.Add(new Option<string>("--chart"), "also draw a chart in this SVG file");
        return options.Runs(async () =>
        {
            var rings = newRings();
            var hasEtcd = rings.Any(ring => ring is EtcdRing);
            var plan = new ComparisonOptions(
                TimeSpan.FromSeconds(seconds() ?? (hasEtcd ? 3 : 10)), rounds() ?? (hasEtcd ? 4 : 8), warmUp(),
                only() ?? [], TriesWays: hasEtcd)
            {
                TrialRounds = trials(),
            };
            var comparing = new ComparisonBenchmark(rings, Workloads.ByName(keys()), plan).Run();
            var result = await Finish(comparing, rings, options.Cancellation);
            if (chart() is { } file)
                await File.WriteAllTextAsync(file, ComparisonChart.Draw(result));
            return $"{new ComparisonTables(result).ToMarkdown()}\n{WarmUpReport.ToMarkdown(rings)}";
        });
    }

    /// <summary>Variants come with a control: a second ring like the first, which shows what chance does.</summary>
    /// <param name="comparesJournals">Whether a ring with segments joins etcd, unless there are variants.</param>
    public static Func<List<Ring>> Rings(CommandOptions options, bool comparesJournals = false)
    {
        var nodes = options.Number("--nodes", "nodes in each ring", 3, least: 3);
        var build = options.Build();
        var baseline = options.Add(Existing("--baseline"), "a variant: the published KvNode.dll of another build");
        var variants = options.Settings("a variant with these settings, as 'key=value;key=value'; may be repeated");
        var secure = options.Add(new Option<bool>("--secure"), "a variant whose nodes run with --secure");
        var etcd = options.Add(new Option<bool>("--etcd"), "measure etcd even if there are variants");
        return () =>
        {
            var usual = new RingOptions { Nodes = nodes() };
            var ours = build();
            List<Ring> others =
                [.. variants().Select(set => new NodeRing(set, usual with { Settings = set.Split(';') }, ours))];
            if (baseline() is { } other)
                others.Add(new NodeRing("baseline", usual, other.FullName));
            if (secure())
                others.Add(new NodeRing("secure", usual with { IsSecure = true }, ours));
            var wantsEtcd = etcd() || others.Count == 0;
            if (wantsEtcd && !EtcdRing.IsInstalled)
                Console.WriteLine("etcd is not installed, and is left out (Debian: apt-get install etcd-server)");
            if (others.Count > 0 || !EtcdRing.IsInstalled)
                others.Add(new NodeRing(NodeRing.Control, usual, ours));
            else if (comparesJournals && ours == NodeRing.OwnBuild)
                others.Add(new NodeRing("segments", usual with { Settings = ["kv.storage.journal=segments"] }, ours));
            if (wantsEtcd && EtcdRing.IsInstalled)
                others.Insert(0, new EtcdRing(nodes()));
            return [new NodeRing(NodeRing.Product, usual, ours), .. others];
        };
    }

    /// <summary>Waits for a comparison, and ends its rings whatever happens.</summary>
    public static async Task<T> Finish<T>(Task<T> comparing, List<Ring> rings, CancellationToken cancellation)
    {
        try
        {
            return await comparing.WaitAsync(cancellation);
        }
        finally
        {
            await Task.WhenAll(rings.Select(ring => ring.DisposeAsync().AsTask()));
        }
    }

    private static Option<FileInfo> Existing(string name) => new Option<FileInfo>(name).AcceptExistingOnly();
}
