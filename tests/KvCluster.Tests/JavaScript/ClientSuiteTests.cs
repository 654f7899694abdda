using KvCluster.Tests.Clients;

namespace KvCluster.Tests.JavaScript;

/// <summary>Runs the scripts of clients/js.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.JavaScript)]
[InGate]
public sealed class ClientSuiteTests(SharedRing ring)
{
    [Fact]
    public Task ESLint_finds_nothing() => Npm.In(Npm.ClientFolder, "run", "lint").MustPass();

    [Fact]
    public Task The_client_and_its_tests_compile() => Npm.In(Npm.ClientFolder, "run", "check").MustPass();

    /// <summary>build/suite.cake adds the tests in the report to its totals.</summary>
    [Fact]
    public Task The_tests_of_the_client_pass()
    {
        var report = Repository.PathOf("artifacts/test-results/javascript.xml");
        return Npm.In(Npm.ClientFolder, "test", "--", "--reporter=dot", "--reporter=junit", $"--outputFile={report}")
            .Against(ring.Cluster).MustPass();
    }
}
