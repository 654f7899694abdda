using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;

namespace KvSimulation.Commands;

/// <summary>Says what came of seeds, in their order.</summary>
/// <param name="untilObjection">Whether the first seed with an objection is the last one.</param>
/// <param name="replay">The command that tells the story of a seed, without the seed.</param>
/// <param name="shrink">Looks for what is left of a seed that fails; null = nobody does.</param>
internal sealed class RunCommand(bool untilObjection, string replay, Action<ulong>? shrink)
{
    /// <summary>A cluster that does not answer breaks a promise for each key.</summary>
    private const int MostObjections = 20;

    private readonly StringBuilder _digests = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Tally _faults = new();
    private readonly Tally _reached = new();
    private int _operations;
    private int _failures;
    private TimeSpan _virtual;

    /// <returns>The exit status.</returns>
    public int Run(IEnumerable<SeedReport> reports)
    {
        var run = 0;
        foreach (var report in reports)
        {
            run++;
            Add(report);
            Print(report);
            if (untilObjection && _failures > 0)
                break;
        }

        Console.WriteLine($"{run} seeds, {_failures} with objections, {_clock.Elapsed.TotalSeconds:F1} s");
        Console.WriteLine($"faults: {_faults}");
        Console.WriteLine($"reached: {_reached}");
        Console.WriteLine($"digest {Digest(run)} ops {_operations} virtual {_virtual.TotalHours:F4}");
        return _failures == 0 ? 0 : 1;
    }

    private void Add(SeedReport report)
    {
        _digests.AppendLine(report.History);
        _operations += report.Operations;
        _virtual += report.Virtual;
        _faults.Add(report.Faults);
        _reached.Add(report.Reached);
        _failures += report.Objections.Count > 0 ? 1 : 0;
    }

    private void Print(SeedReport report)
    {
        Console.WriteLine($"seed {report.Seed}: {(report.Objections.Count == 0 ? "well" : "OBJECTIONS")}, "
            + $"{report.Operations} operations, {report.Faults.Values.Sum()} faults, {report.Steps} steps, "
            + $"history {report.History[..16]}, trace {report.Trace:x16}, drawn: {report.Drawn}");
        foreach (var objection in report.Objections.Take(MostObjections))
            Console.WriteLine(objection);
        if (report.Objections.Count > MostObjections)
            Console.WriteLine($"... and {report.Objections.Count - MostObjections} more");
        foreach (var note in report.Notes)
            Console.WriteLine($"  {note}");
        if (report.Objections.Count == 0)
            return;
        if (shrink is null)
            Console.WriteLine($"the story of it: {replay} --seed {report.Seed} --history histories");
        shrink?.Invoke(report.Seed);
    }

    /// <summary>Of one history its own, of several that of their digests.</summary>
    private string Digest(int seeds) => seeds == 1
        ? _digests.ToString().Trim()
        : Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(_digests.ToString())));
}
