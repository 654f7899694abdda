using System.Diagnostics;
using System.Text;

namespace KvSmoke;

/// <summary>
/// Starts the programs of a packed folder in a temporary working folder, and owns their processes. They get relative
/// paths, which need no translation for a launcher such as Wine.
/// </summary>
internal sealed class Programs(string packed, string[] launcher, CancellationToken stop) : IDisposable
{
    /// <summary>Under an emulator, a start takes minutes.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    private readonly List<Child> _children = [];

    public DirectoryInfo WorkingFolder { get; } = Directory.CreateTempSubdirectory("kv-smoke-");

    /// <summary>Cancelled by Ctrl+C.</summary>
    public CancellationToken Stop => stop;

    public Child? LatestNode { get; private set; }

    public string PathOf(string relative) => Path.Combine(WorkingFolder.FullName, relative);

    public Child StartNode(string[] options) => LatestNode = Start("akka-kv", ["run", .. options], apiKey: null);

    /// <summary>Runs a command that must exit with 0.</summary>
    /// <returns>Its standard output.</returns>
    public async Task<byte[]> Run(string program, string[] arguments, byte[]? input = null, string? apiKey = null)
    {
        var child = Start(program, arguments, apiKey);
        // If the command fails without reading, its message says more than the broken pipe.
        var writing = child.EndInput(input ?? []);
        if (await child.WaitForExit() is not 0 and var code)
        {
            throw new SmokeFailure(
                $"'{program} {string.Join(' ', arguments)}' exits with 0",
                $"exit code {code}\n{Utf8.GetString(child.Output)}{child.EndOfLog}");
        }

        await writing;
        return child.Output;
    }

    public async Task Until(string expected, TimeSpan limit, Func<Task<bool>> holds)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var clock = Stopwatch.StartNew();
        while (!await holds())
        {
            if (clock.Elapsed > limit)
                throw new SmokeFailure(expected, $"not within {limit}");
            await timer.WaitForNextTickAsync(stop);
        }
    }

    public void KillAll()
    {
        _children.ForEach(child => child.Dispose());
        _children.Clear();
        LatestNode = null;
    }

    public void Dispose()
    {
        KillAll();
        WorkingFolder.Delete(recursive: true);
    }

    private Child Start(string program, string[] arguments, string? apiKey)
    {
        string[] files = [Path.Combine(packed, program), Path.Combine(packed, $"{program}.exe")];
        var file = Array.Find(files, File.Exists) ?? throw new SmokeFailure(string.Join(" or ", files), "neither");
        string[] words = [.. launcher, file, .. arguments];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            WorkingDirectory = WorkingFolder.FullName,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = Utf8,
            StandardErrorEncoding = Utf8,
        };
        foreach (var name in start.Environment.Keys.Where(IsForeign).ToList())
            start.Environment.Remove(name);
        if (apiKey is not null)
            start.Environment["KV_API_KEY"] = apiKey;
        // A killed runtime would leave its diagnostic pipes in the temporary folder.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        _children.Add(new Child(start, stop));
        return _children[^1];
    }

    private static bool IsForeign(string variable) =>
        variable.StartsWith("KV_", StringComparison.OrdinalIgnoreCase)
        || variable.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase)
        || variable.EndsWith("_PROXY", StringComparison.OrdinalIgnoreCase);
}
