using System.Diagnostics;
using System.Globalization;
using KvMutants.Building;

namespace KvMutants.Running;

/// <summary>Builds mutants, and runs the simulation with each until a checker objects, or else its test.</summary>
internal sealed class Search
{
    /// <summary>A bug may be one that lets a run go on for ever.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, ProjectCompiler> _compilers = [];

    /// <param name="mutant">What to look for.</param>
    /// <param name="firstSeed">Where to begin.</param>
    /// <param name="seeds">The most to try; null = the mutant's own limit.</param>
    public async Task<Finding> Find(Mutant mutant, ulong firstSeed, int? seeds = null)
    {
        var clock = Stopwatch.StartNew();
        using var copy = new ProgramCopy(mutant.Test is null ? "tests/Simulation/KvSimulation" : Mutant.TestProject);
        if (mutant.Test is not null && await FailureOf(mutant.Test, copy) is { } unsound)
            throw new InvalidOperationException($"a test fails even without the bug {mutant.Name}: {unsound}");
        if (mutant.Edits.Count > 0)
            await (await CompilerOf(mutant.Project)).Compile(mutant.Edits, copy.Folder);
        if (mutant.Test is { } test)
            return await FailureOf(test, copy) is var failure and not null
                ? new Finding(mutant, 0, clock.Elapsed, failure)
                : new Finding(mutant, null, clock.Elapsed, $"{test} passes");
        var limit = seeds ?? mutant.Limit;
        for (var tried = 0; ;)
        {
            var said = await RunAsync(copy, mutant, firstSeed + (ulong)tried, limit - tried);
            tried += said.Count(line => line.StartsWith("seed ", StringComparison.Ordinal));
            var objections = said.SkipWhile(line => !line.Contains("OBJECTIONS", StringComparison.Ordinal)).Skip(1);
            if (objections.FirstOrDefault(line => line.Contains(mutant.Says, StringComparison.Ordinal)) is { } found)
                return new Finding(mutant, tried, clock.Elapsed, found);
            if (tried >= limit)
                return new Finding(mutant, null, clock.Elapsed, said[^1]);
        }
    }

    /// <returns>What it says, up to the first seed with an objection.</returns>
    private static async Task<IReadOnlyList<string>> RunAsync(
        ProgramCopy simulation, Mutant mutant, ulong firstSeed, int seeds)
    {
        string[] arguments =
        [
            "--until-objection",
            "--seed", firstSeed.ToString(CultureInfo.InvariantCulture),
            "--seeds", seeds.ToString(CultureInfo.InvariantCulture),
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
            "--snapshot", mutant.HasSnapshot.ToString(),
            "--old-backups", mutant.HasOldBackups.ToString(),
            "--slow", "false",
            .. mutant.Options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ];
        var said = await simulation.Run("exec", arguments, Patience);
        return said.Any(line => line.StartsWith("seed ", StringComparison.Ordinal))
            ? said
            : throw new InvalidOperationException($"the simulation has not run: {said[^1]}");
    }

    /// <returns>The line that names a failed case; null if all have passed.</returns>
    private static async Task<string?> FailureOf(string test, ProgramCopy tests)
    {
        var said = await tests.Run("test", ["--filter", $"FullyQualifiedName~.{test}"], Patience);
        var failure = said.FirstOrDefault(line => line.StartsWith("  Failed ", StringComparison.Ordinal))?.Trim();
        return failure is not null || said.Any(line => line.StartsWith("Passed!", StringComparison.Ordinal))
            ? failure
            : throw new InvalidOperationException($"{test} has not run: {said[^1]}");
    }

    private async Task<ProjectCompiler> CompilerOf(string project)
    {
        if (!_compilers.TryGetValue(project, out var compiler))
            _compilers[project] = compiler = await ProjectCompiler.Of(project);
        return compiler;
    }
}
