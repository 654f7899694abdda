using System.Diagnostics;
using System.Globalization;

namespace KvMutants.Running;

/// <summary>Builds mutants, and runs the simulation with each until a checker objects, or else its test.</summary>
/// <param name="mutants">All that will be looked for, so that they can share builds.</param>
internal sealed class Search(IReadOnlyList<Mutant> mutants) : IDisposable
{
    private const string Simulation = "tests/Simulation/KvSimulation";

    /// <summary>A bug may be one that lets a run go on for ever.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private readonly MutantBuilds _builds = new(mutants);

    /// <param name="mutant">What to look for.</param>
    /// <param name="firstSeed">Where to begin.</param>
    /// <param name="seeds">The most to try; null = the mutant's own limit.</param>
    public async Task<Finding> Find(Mutant mutant, ulong firstSeed, int? seeds = null)
    {
        var clock = Stopwatch.StartNew();
        using var copy = new ProgramCopy(mutant.Test is null ? Simulation : Mutant.TestProject);
        if (mutant.Test is not null && await FailureOf(mutant.Test, copy) is { } unsound)
            throw new InvalidOperationException($"a test fails even without the bug {mutant.Name}: {unsound}");
        if (mutant.Edits.Count > 0)
            await _builds.PutInto(copy, mutant);
        if (mutant.Test is { } test)
            return await FailureOf(test, copy) is var failure and not null
                ? new Finding(mutant, 0, clock.Elapsed, failure)
                : new Finding(mutant, null, clock.Elapsed, $"{test} passes");
        var (needed, said) = await RunSeedsAsync(
            copy, mutant, firstSeed, seeds ?? (mutant.IsUnaided ? Mutant.UnaidedLimit : mutant.Limit));
        if (needed is { } count && mutant.Edits.Count > 0)
            await DemandPassWithoutBugAsync(mutant, firstSeed + (ulong)count - 1);
        return new Finding(mutant, needed, clock.Elapsed, said);
    }

    public void Dispose() => _builds.Dispose();

    /// <returns>The seeds up to the first objection, and its text; or null, and the simulation's last words.</returns>
    private static async Task<(int? Seeds, string Said)> RunSeedsAsync(
        ProgramCopy simulation, Mutant mutant, ulong firstSeed, int limit)
    {
        for (var tried = 0; ;)
        {
            var arguments = ArgumentsOf(mutant, firstSeed + (ulong)tried, limit - tried);
            var said = await simulation.Run("exec", arguments, Patience);
            var ended = said.Count(line => line.StartsWith("seed ", StringComparison.Ordinal));
            if (ended == 0)
                return (mutant.Says == "" ? tried + 1 : null, "the simulation has crashed, or has not ended");
            tried += ended;
            var objections = said.SkipWhile(line => !line.Contains("OBJECTIONS", StringComparison.Ordinal)).Skip(1);
            if (objections.FirstOrDefault(line => line.Contains(mutant.Says, StringComparison.Ordinal)) is { } found)
                return (tried, found);
            if (tried >= limit)
                return (null, said[^1]);
        }
    }

    /// <summary>Otherwise a seed that fails anyway would count as a find of every bug.</summary>
    private static async Task DemandPassWithoutBugAsync(Mutant mutant, ulong seed)
    {
        using var sound = new ProgramCopy(Simulation);
        if (await RunSeedsAsync(sound, mutant, seed, limit: 1) is (not null, var said))
            throw new InvalidOperationException($"seed {seed} fails even without the bug {mutant.Name}: {said}");
    }

    private static string[] ArgumentsOf(Mutant mutant, ulong firstSeed, int seeds) =>
    [
        "--until-objection",
        "--seed", firstSeed.ToString(CultureInfo.InvariantCulture),
        "--seeds", seeds.ToString(CultureInfo.InvariantCulture),
        .. mutant.IsUnaided ? [] : OptionsOf(mutant),
    ];

    private static string[] OptionsOf(Mutant mutant) =>
    [
        "--change-members", mutant.ChangesMembers.ToString(),
        "--conditions", mutant.HasConditions ? "mixed" : "none",
        "--watches", mutant.HasWatches.ToString(),
        "--increments", mutant.HasIncrements.ToString(),
        "--batches", mutant.HasBatches.ToString(),
        "--transactions", mutant.HasTransactions.ToString(),
        "--crowds", mutant.HasCrowds.ToString(),
        "--calm", mutant.IsCalm.ToString(),
        "--zones", mutant.HasZones.ToString(),
        "--lasting", mutant.HasLastingFaults.ToString(),
        "--snapshot", mutant.Snapshot.ToString(),
        "--old-backups", mutant.HasOldBackups.ToString(),
        "--slow", "false",
        .. mutant.Options.Contains("--faults ", StringComparison.Ordinal) ? [] : new[] { "--faults", "all" },
        .. mutant.Options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
    ];

    /// <returns>The line that names a failed case; null if all have passed.</returns>
    private static async Task<string?> FailureOf(string test, ProgramCopy tests)
    {
        var said = await tests.Run("test", ["--filter", $"FullyQualifiedName~.{test}"], Patience);
        var failure = said.FirstOrDefault(line => line.StartsWith("  Failed ", StringComparison.Ordinal))?.Trim();
        return failure is not null || said.Any(line => line.StartsWith("Passed!", StringComparison.Ordinal))
            ? failure
            : throw new InvalidOperationException($"{test} has not run: {said[^1]}");
    }
}
