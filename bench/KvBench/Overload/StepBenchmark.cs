using CliWrap;
using KvTesting.Platform;

namespace KvBench.Overload;

/// <summary>
/// Runs a load that the nodes can carry, triples it for a while, then drops below the first rate. Queues and failed
/// attempts from the overload must not keep the nodes from recovering.
/// </summary>
internal static class StepBenchmark
{
    /// <summary>The share of requests that may fail once the nodes count as recovered.</summary>
    private const double Tolerated = 0.05;

    private static readonly (double Factor, int Seconds)[] Steps = [(1, 10), (3, 30), (0.8, 20)];

    /// <param name="rate">Requests a second at first; null = half of what a closed loop reaches.</param>
    public static async Task<string> Run(Workload load, double? rate)
    {
        await using var ring = new NodeRing();
        await ring.Start();
        await Task.WhenAll(ring.Processes.Select(GiveWay));
        await ring.Fill(DataSet.Usual);
        await ring.Load(load, Task.Delay(Scale.Seconds(20)), ring.Ways[^1]);
        var closed = (await ring.Load(load, Task.Delay(Scale.Seconds(8)))).Total.Rate;

        using var paced = new PacedLoad(ring.Size, ring.Connect, load);
        var phases = new List<Timeline>();
        foreach (var (factor, seconds) in Steps)
            phases.Add(await paced.Run((rate ?? closed / 2) * factor, Scale.Seconds(seconds)));
        await paced.Finish();

        var table = Markdown.Table(
            "load", "asked/s", "answered/s", "refused/s", "without an answer/s", "p50 ms", "p99 ms");
        foreach (var (step, phase) in Steps.Zip(phases))
            table.AddRow([$"{load.Title} x {step.Factor}", .. Row(phase)]);
        var back = phases[^1].Until(TimeSpan.FromSeconds(1), due => due.Failed <= Tolerated * due.Count);
        return $"{table.ToMarkDownString()}\nClosed loop of {load.Callers} connections: {closed:N0}/s. "
            + $"After the step, {1 - Tolerated:P0} of what is asked succeeds again within {back.TotalSeconds:F0} s.\n";
    }

    /// <summary>Lowers a node's priority, so the load generator runs as if it had a machine of its own.</summary>
    private static Task GiveWay(ChildProcess node)
    {
        var threads = LinuxProcess.Of(node.Id).Threads.Select(thread => $"{thread.Id}");
        // It fails for threads that have ended, or have a lower priority already.
        return Cli.Wrap("renice").WithArguments(["-n", "15", "-p", .. threads])
            .WithValidation(CommandResultValidation.None).ExecuteAsync().Task;
    }

    private static string[] Row(Timeline phase)
    {
        int[] counts = [phase.Count, phase.Count - phase.Failed, phase.Refused, phase.Failed - phase.Refused];
        return
        [
            .. counts.Select(count => $"{count / phase.Length.TotalSeconds:N0}"),
            $"{phase.Latency(50):F1}", $"{phase.Latency(99):F1}",
        ];
    }
}
