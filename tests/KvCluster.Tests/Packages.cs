namespace KvCluster.Tests;

/// <summary>What <c>./build.sh pack</c> has made, with its tools installed into a folder of their own.</summary>
[CollectionDefinition(nameof(Packages))]
public sealed class Packages : IAsyncLifetime, ICollectionFixture<Packages>
{
    private static readonly string Artifacts = Path.Combine(Repository.Root, "artifacts");

    private readonly TestFolder _tools = new();

    /// <summary>The node, as a tool.</summary>
    public string Node => Path.Combine(_tools.Path, "akka-kv");

    public string Pbm => Path.Combine(_tools.Path, "pbm");

    /// <summary>The node with a runtime of its own.</summary>
    public string StandaloneNode => Path.Combine(Artifacts, "standalone", "akka-kv");

    public async Task InitializeAsync()
    {
        var source = Path.Combine(Artifacts, "packages");
        if (!Directory.Exists(source) || !File.Exists(StandaloneNode))
            throw new InvalidOperationException($"{source} or {StandaloneNode} is missing: ./build.sh pack makes them");
        foreach (var package in (string[])["Akka.Kv", "Akka.Kv.Pbm"])
            await Install(package, source);
    }

    public Task DisposeAsync()
    {
        _tools.Dispose();
        return Task.CompletedTask;
    }

    private async Task Install(string package, string source)
    {
        using var install = new ChildProcess(
            ["tool", "install", package, "--prerelease", "--source", source, "--tool-path", _tools.Path]);
        await install.WaitForExit(TimeSpan.FromMinutes(2));
        if (install.ExitCode != 0)
            throw new InvalidOperationException($"{package} was not installed from {source}:\n{install.Output}");
    }
}
