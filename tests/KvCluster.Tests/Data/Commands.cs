namespace KvCluster.Tests.Data;

/// <summary>
/// Runs <c>akka-kv</c> in an empty folder, with <c>KV_URL</c> set. Unlike <see cref="Shell"/>, it works on every
/// system.
/// </summary>
internal sealed class Commands(Uri url) : IDisposable
{
    private readonly TestFolder _folder = new();

    public Dictionary<string, string> Variables { get; } = new()
    {
        ["KV_URL"] = url.ToString(),
        ["KV_API_KEY"] = "",
        ["KV_CA"] = "",
        ["no_proxy"] = "*",
    };

    public string Folder => _folder.Path;

    /// <summary>The names of all that the folder holds, in order.</summary>
    public string Files =>
        string.Join(' ', new DirectoryInfo(Folder).GetFileSystemInfos().Select(entry => entry.Name).Order());

    /// <summary>Nothing listens at its <c>KV_URL</c>.</summary>
    public static Commands WithoutRing() => new(new Uri($"http://127.0.0.1:{FreePorts.Next()}"));

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(Folder, file), text);

    /// <param name="line">Arguments between spaces. <c>''</c> is an empty one, and <c>$NAME</c> a variable.</param>
    /// <param name="more">Further arguments, as they are.</param>
    public Task<Ending> Run(string line, params string[] more) => Pipe([], line, more);

    /// <summary>Like <see cref="Run"/>, with these bytes as its standard input.</summary>
    public async Task<Ending> Pipe(byte[] input, string line, params string[] more)
    {
        using var process = new ChildProcess(
            [KvNodeBinary.Path, .. line.Split(' ').Select(Expand), .. more], Variables, folder: Folder, hasInput: true);
        await using (var pipe = process.Input)
        {
            // A command that reads nothing may have ended already.
            if (input.Length > 0)
                await pipe.WriteAsync(input);
        }

        await process.WaitForExit(Shell.Limit);
        return new(process.ExitCode, process.Output.TrimEnd('\n'));
    }

    /// <returns>What it has said, once it has ended with 0.</returns>
    public async Task<string> Succeed(string line, params string[] more) => (await Run(line, more)).With(0);

    public void Dispose() => _folder.Dispose();

    private string Expand(string word) => word switch
    {
        "''" => "",
        ['$', .. var name] => Variables[name],
        _ => word,
    };
}
