using System.CommandLine;
using CliWrap;
using KvNode.Access;
using KvNode.Commands;
using KvPlatform;
using KvTesting.Platform;
using KvTesting.Processes;

namespace KvNode.Tests.Commands.Secure;

/// <summary>Runs <c>akka-kv secure</c> in this process, on a folder that does not exist yet.</summary>
public abstract class SecureCommandTest : IDisposable
{
    private readonly string _parent = Directory.CreateTempSubdirectory("kv-secure-").FullName;

    protected string Root => Path.Combine(_parent, "secure");

    public void Dispose() => TestFiles.DeleteFolder(_parent);

    protected string At(string path) => Path.Combine(Root, path);

    /// <summary>Loads a host's folder with all the checks of a starting node.</summary>
    private protected NodeAccess Load(string host) =>
        NodeAccess.Load(AccessSettings.Default with { Folder = At(host) }, host, TimeProvider.System)!;

    /// <param name="words">Split at spaces, unlike <paramref name="more"/>.</param>
    protected async Task<(string Output, string Notes)> Run(string words, params string[] more)
    {
        var (code, output, notes) = await Try(words, more);
        Assert.True(code == 0, notes);
        return (output.TrimEnd('\n'), notes);
    }

    protected async Task AssertRefused(string reason, string words, int exitCode = ExitCode.BadUsage)
    {
        var before = Snapshot();
        var (code, output, notes) = await Try(words);
        Assert.Contains(reason, notes);
        Assert.Equal((exitCode, ""), (code, output));
        Assert.Equal(before, Snapshot());
    }

    protected async Task<(int ExitCode, string Output, string Notes)> Try(string words, params string[] more)
    {
        var streams = new InvocationConfiguration
        {
            Output = new StringWriter { NewLine = "\n" },
            Error = new StringWriter { NewLine = "\n" },
            ProcessTerminationTimeout = null,
        };
        var option = words.StartsWith("init", StringComparison.Ordinal) ? "--out" : "--dir";
        var code = await CommandLine.Parse(["secure", .. words.Split(' '), .. more, option, Root]).InvokeAsync(streams);
        return (code, $"{streams.Output}", $"{streams.Error}");
    }

    protected async Task<string> Tool(string program, string arguments)
    {
        var result = await Cli.Wrap(program).WithArguments(arguments).WithWorkingDirectory(Root).TryAsync();
        Assert.True(result.IsSuccess, $"{program} {arguments}: {result.StandardOutput}{result.StandardError}");
        return result.StandardOutput.Trim();
    }

    /// <summary>Each path, with the content of a file.</summary>
    protected string[] Snapshot() =>
    [
        .. Directory.GetFileSystemEntries(_parent, "*", SearchOption.AllDirectories).Order()
            .Select(path => File.Exists(path) ? $"{path}\n{File.ReadAllText(path)}" : path),
    ];
}
