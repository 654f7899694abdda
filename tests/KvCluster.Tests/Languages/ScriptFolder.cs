using CliWrap;

namespace KvCluster.Tests.Languages;

/// <summary>A user's folder for programs in TypeScript, which find their node in <c>KV_URL</c>.</summary>
internal sealed class ScriptFolder : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    private readonly TestFolder _folder = new();
    private readonly string _url;

    /// <param name="address">The node's host and port.</param>
    public ScriptFolder(string address)
    {
        _url = $"http://{address}";
        Write("package.json", """{"type": "module"}""");
    }

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(_folder.Path, file), text);

    /// <summary>Generates a TypeScript client from the node's description, into the folder <c>kv</c>.</summary>
    public Task GenerateClient() => Succeed(Tool("openapi-ts"), "-i", $"{_url}/openapi/v1.json", "-o", "kv");

    public Task CheckTypes(params string[] files) => Succeed(
        Tool("tsc"),
        [
            "--noEmit", "--strict", "--skipLibCheck", "--target", "es2022", "--module", "preserve",
            "--typeRoots", Path.Combine(Programs.NodeModules, "@types"), "--types", "node", .. files,
        ]);

    /// <returns>What the program has printed.</returns>
    public Task<string> Run(string file) => Succeed(Tool("tsx"), file);

    public void Dispose() => _folder.Dispose();

    private static string Tool(string name) => Path.Combine(Programs.NodeModules, ".bin", name);

    private async Task<string> Succeed(string program, params string[] arguments)
    {
        var result = await Cli.Wrap(program).WithArguments(arguments).WithWorkingDirectory(_folder.Path)
            .WithEnvironmentVariables(variables => variables
                .Set("KV_URL", _url).Set("no_proxy", "*").Set("TSX_DISABLE_CACHE", "1"))
            .TryAsync(Limit);
        Assert.True(result.IsSuccess, $"{program} has failed:\n{result.StandardOutput}{result.StandardError}");
        return result.StandardOutput;
    }
}
