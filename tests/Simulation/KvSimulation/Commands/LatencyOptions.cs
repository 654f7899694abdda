using System.CommandLine;
using KvSimulation.Plans;

namespace KvSimulation.Commands;

/// <summary>The options that make links and disks slow throughout a run.</summary>
internal static class LatencyOptions
{
    public static readonly Option<bool?> Slow =
        new("--slow") { Description = "whether links or disks are slow throughout [default: drawn]" };

    public static readonly Option<int?> RoundTrip =
        new("--round-trip") { Description = "milliseconds added to each round trip, in place of drawn latencies" };

    public static readonly Option<int?> Sync =
        new("--sync") { Description = "milliseconds added to each sync of a disk, in place of drawn latencies" };

    public static readonly Option<int?> SlowNodes =
        new("--slow-nodes") { Description = "how many nodes have that round trip and sync [default: all]" };

    public static Latencies Of(ParseResult parsed, RunOptions drawn) =>
        Latencies.Given(parsed.GetValue(RoundTrip), parsed.GetValue(Sync), parsed.GetValue(SlowNodes))
        ?? Latencies.Draw(drawn, parsed.GetValue(Slow));
}
