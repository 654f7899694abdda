using KvTesting.Needs;

namespace KvTesting.Processes;

/// <summary>A Redis server on a free port of the loopback interface, with a folder of its own.</summary>
public sealed class RedisServer : IDisposable
{
    private readonly TestFolder _folder;
    private readonly int _port = FreePorts.Next();

    /// <param name="options">More of its command line. Without any, it writes nothing to disk.</param>
    /// <exception cref="InvalidOperationException">Redis is not installed.</exception>
    public RedisServer(params string[] options)
    {
        var program = Programs.Redis
            ?? throw new InvalidOperationException("Redis is not installed (apt install redis-server)");
        _folder = new TestFolder();
        Process = new ChildProcess(
            ["--bind", "127.0.0.1", "--port", $"{_port}", "--dir", Folder, "--save", "", .. options], program: program);
    }

    public ChildProcess Process { get; }

    public string Folder => _folder.Path;

    /// <summary>For StackExchange.Redis, with enough time for a busy machine.</summary>
    public string ConnectionString => $"127.0.0.1:{_port},connectTimeout=60000,syncTimeout=60000,asyncTimeout=60000";

    private bool IsReady => Process.Output.Contains("Ready to accept connections", StringComparison.Ordinal);

    public async Task WaitUntilReady()
    {
        await Eventually.Holds(() => IsReady || Process.HasExited, "Redis accepts connections");
        if (Process.HasExited)
            throw new InvalidOperationException($"Redis ended with {Process.ExitCode}; it said:\n{Process.Output}");
    }

    public void Dispose()
    {
        Process.Dispose();
        _folder.Dispose();
    }
}
