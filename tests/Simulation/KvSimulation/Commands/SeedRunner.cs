using System.Text.Json;
using KvHistory.Files;
using KvHistory.Timelines;
using KvSimulation.Plans;

namespace KvSimulation.Commands;

/// <summary>Runs seeds in this process, one after the other.</summary>
/// <param name="optionsOf">The options of a seed.</param>
/// <param name="folder">Gets each history, and what the nodes have logged; null = nothing is kept.</param>
internal sealed class SeedRunner(Func<ulong, RunOptions> optionsOf, string? folder)
{
    public SeedReport Run(ulong seed)
    {
        var plan = Plan.Of(optionsOf(seed));
        if (folder is not null)
            Directory.CreateDirectory(folder);
        using var log = folder is null ? null : File.CreateText(PathOf(seed, "log"));
        var result = SimulationRun.Of(plan, log);
        if (folder is not null)
            Save(seed, result);
        return new SeedReport
        {
            Seed = seed,
            Objections = result.Objections,
            Operations = result.History.Operations.Count,
            Faults = plan.Faults.CountBy(planned => planned.Fault.Kind.ToString()).ToDictionary(),
            Reached = result.Reached.Counts,
            Steps = result.Steps,
            History = HistoryFile.Digest(result.History),
            Trace = result.Trace,
            Virtual = result.Virtual,
        };
    }

    /// <summary>Runs the seeds that standard input names, a line each, and writes a line of JSON for each.</summary>
    public void Serve()
    {
        while (Console.In.ReadLine() is { } seed)
            Console.WriteLine(JsonSerializer.Serialize(Run(ulong.Parse(seed))));
    }

    private void Save(ulong seed, RunResult result)
    {
        using var file = File.Create(PathOf(seed, "history"));
        HistoryFile.Write(result.History, file);
        File.WriteAllText(PathOf(seed, "timeline"), Timeline.Of(result.History.Entries));
    }

    private string PathOf(ulong seed, string kind) => Path.Combine(folder!, $"seed-{seed}.{kind}");
}
