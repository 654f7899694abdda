using System.Text.RegularExpressions;
using CliWrap;
using KvTesting.Processes;

namespace KvSimulation.Tests.Harness;

/// <summary>The command, as a process of its own.</summary>
[Needs(Need.Time)]
public sealed partial class CommandTests
{
    /// <summary>In the suite, these tests get only the processor time that the others leave.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    [Fact]
    public async Task Its_last_line_has_the_digest_which_is_the_same_in_every_process()
    {
        var (first, again) = (await Run("--seed", "5"), await Run("--seed", "5"));

        Assert.Equal((0, first.LastLine), (first.Status, again.LastLine));
        Assert.Matches(LastLine(), first.LastLine);
    }

    [Fact]
    public async Task The_exit_status_is_1_when_a_checker_objects_and_that_may_end_the_run()
    {
        string[] weakened =
            ["--change-members", "false", "--faults", "power", "--set", "kv.storage.durability = async"];
        var run = await Run(["--seeds", "100000", "--until-objection", .. weakened]);

        Assert.Equal(1, run.Status);
        Assert.Matches(LastLine(), run.LastLine);
    }

    [Fact]
    public async Task Runs_at_the_same_time_have_the_digest_of_runs_in_turn()
    {
        string[] seeds = ["--seeds", "3", "--hours", "0.001"];

        Assert.Equal((await Run(seeds)).LastLine, (await Run([.. seeds, "--parallel", "2"])).LastLine);
    }

    [GeneratedRegex("^digest [0-9a-f]{64} ops [0-9]+ virtual [0-9.]+$")]
    private static partial Regex LastLine();

    private static async Task<(int Status, string LastLine)> Run(params string[] arguments)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "KvSimulation.dll");
        var result = await Cli.Wrap("dotnet").WithArguments(["exec", program, .. arguments]).TryAsync(Patience);
        return (result.ExitCode, result.StandardOutput.TrimEnd().Split('\n')[^1]);
    }
}
