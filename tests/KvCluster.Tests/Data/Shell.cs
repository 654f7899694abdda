namespace KvCluster.Tests.Data;

/// <summary>Runs bash on Unix in an empty folder, with <c>akka-kv</c> on the path and <c>KV_URL</c> set.</summary>
internal sealed class Shell : IDisposable
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    private readonly TestFolder _folder = new();

    public Shell(Uri url)
    {
        var program = Path.ChangeExtension(KvNodeBinary.Path, null);
        File.CreateSymbolicLink(Path.Combine(_folder.Path, "akka-kv"), program);
        Variables = new()
        {
            ["PATH"] = $"{_folder.Path}:{Environment.GetEnvironmentVariable("PATH")}",
            ["KV_URL"] = url.ToString(),
            ["KV_API_KEY"] = "",
            ["KV_CA"] = "",
            // Not every macOS has the locale C.UTF-8, and bash would complain.
            ["LC_ALL"] = OperatingSystem.IsMacOS() ? "en_US.UTF-8" : "C.UTF-8",
            ["SHELL"] = "/bin/bash",
            // Else the runtime sends a terminal its own escape sequence, for the keypad.
            ["TERM"] = "dumb",
            ["no_proxy"] = "*",
        };
    }

    public Dictionary<string, string> Variables { get; }

    /// <summary>Its errors go to its standard output, so that their order is certain.</summary>
    public ChildProcess Start(string script) =>
        new(["-c", $"cd '{_folder.Path}' || exit; exec 2>&1 </dev/null\n{script}"], Variables, "bash");

    /// <returns>What it has printed, without the last line break.</returns>
    public async Task<string> Run(string script)
    {
        using var shell = Start(script);
        await shell.WaitForExit(Limit);
        return shell.Output.TrimEnd('\n');
    }

    public static Task Says(ChildProcess process, string text) => Eventually.Holds(
        () => Task.FromResult(process.Output), said => said.Contains(text, StringComparison.Ordinal),
        $"the command prints '{text}'", Limit);

    public void Dispose() => _folder.Dispose();
}
