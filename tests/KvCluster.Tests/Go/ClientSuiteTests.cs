using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Go;

/// <summary>Runs the checks and tests of clients/go.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.Go)]
public sealed class ClientSuiteTests(SharedRing ring)
{
    private static readonly string[] Modules =
        ["clients/go", "clients/contract", "samples/go", "tests/KvCluster.Tests/Go/programs"];

    [Fact]
    [InGate]
    public void Gofmt_would_change_nothing() => Assert.Equal(
        "", Cli.Wrap(Path.Combine(Path.GetDirectoryName(Programs.Go)!, "gofmt"))
            .WithArguments(["-l", .. Modules]).WithWorkingDirectory(Repository.Root).Succeed());

    [Fact]
    [InGate]
    public async Task Go_vet_finds_nothing()
    {
        foreach (var module in Modules)
            await GoTool.In(Repository.PathOf(module), "vet", GoTestRun.WithRing, "./...").MustPass();
    }

    /// <summary>build/suite.cake adds the tests in the report to its totals.</summary>
    [Fact]
    [InGate]
    public async Task The_tests_of_the_client_pass()
    {
        var run = await GoTestRun.Of(GoTestRun.Command().Against(ring.Cluster));

        run.SaveAsJUnit(Repository.PathOf("artifacts/test-results/go.xml"));
        run.MustPassWithoutSkips();
    }

    /// <summary>The Go of conda-forge names no C compiler.</summary>
    [Fact]
    [Needs(Need.CCompiler)]
    public async Task The_race_detector_finds_nothing()
    {
        var command = GoTestRun.Command("-race").WithEnvironmentVariables(
            variables => variables.Set(GoTool.Variables).Set("CGO_ENABLED", "1").Set("CC", "cc"));

        (await GoTestRun.Of(command.Against(ring.Cluster))).MustPassWithoutSkips();
    }
}
