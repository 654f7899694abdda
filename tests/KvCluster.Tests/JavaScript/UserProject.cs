using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.JavaScript;

/// <summary>An empty project outside the checkout, into which the tarball of <c>pack-js</c> is installed.</summary>
[CollectionDefinition(nameof(UserProject))]
public sealed class UserProject : ICollectionFixture<UserProject>, IDisposable
{
    private const string Version = "1.2.0-rc.1";

    private readonly TestFolder _folder = new();
    private readonly Lazy<Task> _installation;

    // Lazy, since a fixture is also created where its tests are skipped.
    public UserProject() => _installation = new(Install);

    internal static RecipePage Page { get; } = new("javascript.md");

    public Task Installed => _installation.Value;

    public string Folder => _folder.Path;

    /// <param name="arguments">The first is <c>example.mjs</c>, from the manual, or a file of programs/.</param>
    public ChildProcess Start(Dictionary<string, string> variables, params string[] arguments) =>
        new(arguments, variables, "node", folder: Folder, hasInput: true);

    public void Dispose() => _folder.Dispose();

    private async Task Install()
    {
        await Cli.Wrap(Repository.PathOf("build.sh")).WithArguments(["pack-js", $"--output={Folder}"])
            .WithEnvironmentVariables(variables => variables.Set("MinVerVersionOverride", Version)).MustPass();
        await File.WriteAllTextAsync(Path.Combine(Folder, "package.json"), "{}");
        await Npm.In(
            Folder, "install", "--prefer-offline", "--ignore-scripts", "--no-audit", $"./akka-kv-js-{Version}.tgz",
            "keyv", "cache-manager").MustPass();

        await File.WriteAllTextAsync(Path.Combine(Folder, "example.mjs"), Page.All("js"));
        foreach (var program in Directory.GetFiles(Repository.PathOf("tests/KvCluster.Tests/JavaScript/programs")))
            File.Copy(program, Path.Combine(Folder, Path.GetFileName(program)));
    }
}
