using KvHistory.Files;

namespace KvSimulation.Tests.Harness;

/// <summary>
/// The same seed is the same run, step by step; another process is tried by <see cref="CommandTests"/>.
/// </summary>
public sealed class DeterminismTests
{
    [SimulatedFact]
    public void A_seed_that_is_run_again_takes_the_same_steps_and_leaves_the_same_history()
    {
        var options = new RunOptions { Seed = 1, Length = TimeSpan.FromSeconds(10) };

        var (first, other, again) = (Run(options), Run(options with { Seed = 2 }), Run(options));

        Assert.Equal(HistoryFile.Digest(first.History), HistoryFile.Digest(again.History));
        Assert.Equal((first.Trace, first.Steps, first.Virtual), (again.Trace, again.Steps, again.Virtual));
        Assert.NotEqual(first.Trace, other.Trace);
    }

    private static RunResult Run(RunOptions options) => SimulationRun.Of(Plan.Of(options));
}
