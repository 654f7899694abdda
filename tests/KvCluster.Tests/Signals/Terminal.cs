using KvTesting.Platform;

namespace KvCluster.Tests.Signals;

/// <summary>A shell command in a pseudo-terminal, and the programs that it starts, which may outlive both.</summary>
internal sealed class Terminal : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ChildProcess _script;

    /// <param name="command">Runs in an empty folder. <c>$NODE</c> is the program, and <c>$DATA</c> its data.</param>
    public Terminal(string command) => _script = new ChildProcess(
        ["-c", "exec env --default-signal=HUP -C \"$1\" script -qc \"$0\" /dev/null < /dev/null", command, FileOf("")],
        new Dictionary<string, string> { ["SHELL"] = "/bin/sh", ["NODE"] = KvNodeBinary.Path, ["DATA"] = Data },
        program: "sh");

    public string Screen => _script.Output;

    /// <summary>The running processes that were given <c>$DATA</c>.</summary>
    public int[] Programs => LinuxProcess.WithArgument(Data);

    private string Data => FileOf("data");

    /// <returns>Empty until the command has written the file.</returns>
    public string Read(string name) => File.Exists(FileOf(name)) ? File.ReadAllText(FileOf(name)) : "";

    /// <summary>The kernel then sends SIGHUP, and fails all writes to the terminal.</summary>
    public Task Close()
    {
        _script.Send(Signal.Kill);
        return Eventually.Holds(() => _script.HasExited, "the terminal closes");
    }

    public Task ProgramsEnd() => Eventually.Holds(() => Programs.Length == 0, "all programs end");

    public void Dispose()
    {
        foreach (var id in Programs)
            Signal.Send(id, Signal.Kill);
        _script.Dispose();
        _folder.Dispose();
    }

    private string FileOf(string name) => Path.Combine(_folder.Path, name);
}
