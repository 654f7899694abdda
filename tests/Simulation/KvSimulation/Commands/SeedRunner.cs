using System.Text.Json;
using KvHistory.Files;
using KvHistory.Timelines;
using KvSimulation.Leases;
using KvSimulation.Overload;
using KvSimulation.Plans;

namespace KvSimulation.Commands;

/// <summary>Runs seeds in this process, one after the other.</summary>
/// <param name="folder">Gets each history, and what the nodes have logged; null = nothing is kept.</param>
internal sealed class SeedRunner(string? folder)
{
    public SeedReport Run(OverloadPlan plan)
    {
        using var log = OpenLog(plan.Seed);
        using var timeline = folder is null ? null : File.CreateText(PathOf(plan.Seed, "timeline"));
        return OverloadRun.Of(plan, log, timeline);
    }

    public SeedReport Run(Plan plan) => Run(
        plan.Options.Seed, plan.Options.Summarize(), log => SimulationRun.Of(plan, log),
        plan.Faults.Select(one => one.Fault.Kind.ToString()));

    public SeedReport Run(LeasePlan plan) => Run(
        plan.Seed, "leases", log => LeaseRun.Of(plan, log), plan.Interruptions.Select(one => one.Kind.ToString()));

    private SeedReport Run(ulong seed, string drawn, Func<TextWriter?, RunResult> run, IEnumerable<string> faults)
    {
        using var log = OpenLog(seed);
        var result = run(log);
        if (folder is not null)
            Save(seed, result);
        return new SeedReport
        {
            Seed = seed,
            Drawn = drawn,
            Objections = result.Objections,
            Operations = result.History.Operations.Count,
            Faults = faults.CountBy(kind => kind).ToDictionary(),
            Reached = result.Reached.Counts,
            Steps = result.Steps,
            History = HistoryFile.Digest(result.History),
            Trace = result.Trace,
            Virtual = result.Virtual,
        };
    }

    /// <summary>Runs the seeds that standard input names, a line each, and writes a line of JSON for each.</summary>
    public static void Serve(Func<ulong, SeedReport> run)
    {
        while (Console.In.ReadLine() is { } seed)
        {
            // Akka.Remote's thread-local caches keep a world for as long as its thread lives.
            var thread = new Thread(() => Console.WriteLine(JsonSerializer.Serialize(run(ulong.Parse(seed)))));
            thread.Start();
            thread.Join();
        }
    }

    private StreamWriter? OpenLog(ulong seed)
    {
        if (folder is null)
            return null;
        Directory.CreateDirectory(folder);
        return File.CreateText(PathOf(seed, "log"));
    }

    private void Save(ulong seed, RunResult result)
    {
        using var file = File.Create(PathOf(seed, "history"));
        HistoryFile.Write(result.History, file);
        File.WriteAllText(PathOf(seed, "timeline"), Timeline.Of(result.History.Entries));
    }

    private string PathOf(ulong seed, string kind) => Path.Combine(folder!, $"seed-{seed}.{kind}");
}
