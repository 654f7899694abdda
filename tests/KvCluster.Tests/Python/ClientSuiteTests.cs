using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

/// <summary>Runs the checks and tests of clients/python.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.Python)]
[InGate]
public sealed class ClientSuiteTests(SharedRing ring)
{
    private static readonly string[] AllPython =
    [
        "--config", "pyproject.toml", ".", "../contract", "../../bench/KvCaller", "../../tests/KvCluster.Tests/Python",
    ];

    /// <summary>Together they would come close to the five minutes after which the runner calls a test hung.</summary>
    public static TheoryData<string> FoldersOfTests => [.. Directory
        .EnumerateFiles(Tests, "test_*.py", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Tests, file).Split(Path.DirectorySeparatorChar)[0]).Distinct()];

    private static string Tests => Repository.PathOf("clients/python/tests");

    [Fact]
    [Needs(Need.Ruff)]
    public async Task Ruff_finds_nothing()
    {
        await Run("ruff", ["check", .. AllPython]).MustPass();
        await Run("ruff", ["format", "--diff", .. AllPython]).MustPass();
    }

    [Fact]
    public Task The_source_passes_strict_mypy() => Run(Programs.Python, "-m", "mypy").MustPass();

    /// <summary>build/suite.cake adds the tests in the report to its totals.</summary>
    [Theory, MemberData(nameof(FoldersOfTests))]
    [Needs(Need.Redis)]
    public Task The_tests_of_the_client_pass(string folder)
    {
        var report = Repository.PathOf($"artifacts/test-results/python-{folder}.xml");
        return Run(Programs.Python, "-m", "pytest", "-q", $"--junitxml={report}", $"tests/{folder}")
            .Against(ring.Cluster).MustPass();
    }

    private static Command Run(string program, params string[] arguments) =>
        Cli.Wrap(program).WithArguments(arguments).WithWorkingDirectory(Repository.PathOf("clients/python"));
}
