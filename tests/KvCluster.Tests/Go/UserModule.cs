using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Go;

/// <summary>New modules outside the checkout, which get the client by the steps in the manual.</summary>
[CollectionDefinition(nameof(UserModule))]
public sealed class UserModule : ICollectionFixture<UserModule>, IDisposable
{
    private const string Version = "1.2.0-rc.1";

    private readonly TestFolder _folder = new();
    private readonly Lazy<Task> _installation;

    // Lazy, since a fixture is also created where its tests are skipped.
    public UserModule() => _installation = new(Install);

    internal static RecipePage Page { get; } = new("go.md");

    /// <summary>Builds the manual's <c>example</c> and <c>history</c> with the archive of <c>pack-go</c>.</summary>
    public Task Installed => _installation.Value;

    public string Folder => _folder.Path;

    /// <summary>The manual's steps, with their placeholders filled in.</summary>
    /// <param name="word">Only the wanted block has it.</param>
    public static string StepsWith(string word) => Page.Blocks
        .Single(block => block[0] == "sh" && block[1].Contains(word, StringComparison.Ordinal))[1]
        .Replace("VERSION", Version, StringComparison.Ordinal);

    public ChildProcess Start(Dictionary<string, string> variables, string program) =>
        new([], variables, Path.Combine(Folder, program), folder: Folder, hasInput: true);

    /// <summary>Builds a program in a new module, whose parent folder has nothing else.</summary>
    /// <param name="steps">A script that adds the client to the module.</param>
    public async Task Build(string program, string source, string steps)
    {
        var module = Directory.CreateDirectory(Path.Combine(Folder, "modules", program, "service")).FullName;
        await File.WriteAllTextAsync(Path.Combine(module, "main.go"), source);
        await Run(module, $"go mod init service\n{steps}\ngo vet\ngo build -o '{Folder}/{program}'");
    }

    /// <summary>Go and git keep their downloads and settings in <see cref="Folder"/>.</summary>
    public Task Run(string folder, string script) => Cli.Wrap("bash")
        .WithArguments(["-ec", script]).WithWorkingDirectory(folder)
        .WithEnvironmentVariables(variables => variables.Set(GoTool.Variables)
            .Set("GOFLAGS", "-buildvcs=false -modcacherw")
            .Set("GOMODCACHE", Path.Combine(Folder, "downloads"))
            .Set("GOENV", Path.Combine(Folder, "go.env"))
            .Set("GIT_CONFIG_GLOBAL", Path.Combine(Folder, "gitconfig"))
            // Go chooses its URL's scheme from this list, before git turns that URL into a folder's.
            .Set("GIT_ALLOW_PROTOCOL", "file:https"))
        .MustPass();

    public void Dispose() => _folder.Dispose();

    private async Task Install()
    {
        await Cli.Wrap(Repository.PathOf("build.sh")).WithArguments(["pack-go", $"--output={Folder}"])
            .WithEnvironmentVariables(variables => variables.Set("MinVerVersionOverride", Version)).MustPass();
        var steps = StepsWith("tar ").Replace("PATH/TO", $"'{Folder}'", StringComparison.Ordinal);
        await Build("example", Example.Source, steps);
        var history = Repository.PathOf("tests/KvCluster.Tests/Go/programs/history.go");
        await Build("history", await File.ReadAllTextAsync(history), steps);
    }
}
