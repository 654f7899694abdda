using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

/// <summary>A new virtual environment outside the checkout, with the wheel of <c>pack-python</c>.</summary>
[CollectionDefinition(nameof(UserEnvironment))]
public sealed class UserEnvironment : ICollectionFixture<UserEnvironment>, IDisposable
{
    /// <summary>What the build's version, 1.2.0-rc.1.5, becomes.</summary>
    public const string Version = "1.2.0rc1.post5";

    /// <summary>The environment borrows the libraries of the tests' Python, so that nothing is downloaded.</summary>
    private const string LendLibraries =
        """
        import pathlib, aiohttp, django, urllib3
        folders = {str(pathlib.Path(library.__file__).parents[1]) for library in (aiohttp, django, urllib3)}
        [packages] = pathlib.Path("venv/lib").glob("*/site-packages")
        (packages / "libraries.pth").write_text("\n".join(folders))
        """;

    private readonly TestFolder _folder = new();
    private readonly Lazy<Task> _installation;

    // Lazy, since a fixture is also created where its tests are skipped.
    public UserEnvironment() => _installation = new(Install);

    internal static RecipePage Page { get; } = new("python.md");

    public Task Installed => _installation.Value;

    public string Folder => _folder.Path;

    private string Interpreter => Path.Combine(Folder, "venv/bin/python");

    /// <param name="arguments">Those of Python. The folder has the files of programs/.</param>
    public ChildProcess Start(Dictionary<string, string> variables, params string[] arguments) =>
        new(["-u", "-X", "utf8", .. arguments], variables, Interpreter, folder: Folder, hasInput: true);

    public Task Run(params string[] arguments) => Run(Interpreter, arguments);

    public void Dispose() => _folder.Dispose();

    private Task Run(string python, string[] arguments) =>
        Cli.Wrap(python).WithArguments(arguments).WithWorkingDirectory(Folder).MustPass();

    private async Task Install()
    {
        await Cli.Wrap(Repository.PathOf("build.sh")).WithArguments(["pack-python", $"--output={Folder}"])
            .WithEnvironmentVariables(variables => variables
                .Set("MinVerVersionOverride", "1.2.0-rc.1.5").Set("KV_PYTHON", Programs.Python))
            .MustPass();
        await Run(Programs.Python, ["-m", "venv", "venv"]);
        await Run(Programs.Python, ["-c", LendLibraries]);
        await Run("-m", "pip", "install", "--no-index", $"akka_kv-{Version}-py3-none-any.whl");

        foreach (var program in Directory.GetFiles(Repository.PathOf("tests/KvCluster.Tests/Python/programs")))
            File.Copy(program, Path.Combine(Folder, Path.GetFileName(program)));
    }
}
