using System.Net;
using System.Text.RegularExpressions;

namespace KvSmoke;

/// <summary>
/// A ring of one node. It picks free ports at each start, and logs them. Only such a ring may change its address, so
/// its data folder also opens on another machine.
/// </summary>
internal sealed class Node : IDisposable
{
    private static readonly string[] Settings =
    [
        "kv.node.remote-port=0", "kv.http.port=0", "kv.http.https-port=0", "petabridge.cmd.port=0",
        "kv.http.host=127.0.0.1",
        // Under an emulator, code that runs for the first time would miss the default limits.
        "kv.replication.deadline=30s", "kv.replication.slow-after=30s", "kv.http.overload-wait=off",
        "kv.range.page-timeout=60s", "kv.admin.report-timeout=60s", "kv.admin.flush-timeout=10m",
        "kv.shutdown.drain-timeout=60s", "kv.shutdown.flush-timeout=60s",
    ];

    private readonly Programs _programs;
    private readonly Child _process;
    private readonly Credentials? _credentials;
    private readonly string _pbmAddress;

    private Node(Programs programs, Child process, Credentials? credentials, string url, string pbmAddress)
    {
        _programs = programs;
        _process = process;
        _credentials = credentials;
        _pbmAddress = pbmAddress;
        Http = new Client(new Uri(url), credentials, programs);
    }

    public Client Http { get; }

    private string[] Trust => _credentials is null ? [] : ["--ca", _credentials.AuthorityFile];

    /// <summary>Returns when the node is ready.</summary>
    public static async Task<Node> Start(
        Programs programs, string data, string[]? options = null, Credentials? credentials = null)
    {
        var settings = Settings.SelectMany(setting => new[] { "--set", setting });
        var process = programs.StartNode(["--end-with-stdin", "--data", data, .. settings, .. options ?? []]);
        await Until("the node logs its URL", () => Task.FromResult(Logged("Ready at") is not null));
        var pbm = Logged("Accepting pbm commands at") ?? throw new SmokeFailure("a port for pbm in the log", "none");
        var node = new Node(programs, process, credentials, Logged("Ready at")!, new Uri(pbm).Authority);
        await Until("the node is ready", async () => await node.Http.StatusOf("/health/ready") == HttpStatusCode.OK);
        return node;

        string? Logged(string words) => process.Log.Select(line => Regex.Match(line, words + @" (https?://[\d.:]+)"))
            .FirstOrDefault(match => match.Success)?.Groups[1].Value;

        Task Until(string expected, Func<Task<bool>> holds) => programs.Until(expected, Programs.Patience, async () =>
        {
            if (process.HasExited)
                throw new SmokeFailure(expected, $"exit code {await process.WaitForExit()}");
            return await holds();
        });
    }

    /// <summary>Runs a command of <c>akka-kv</c> against this node, and returns its output.</summary>
    public Task<byte[]> Command(string[] words, byte[]? input = null) => _programs.Run(
        "akka-kv", [.. words, "--url", Http.Url.AbsoluteUri, "--timeout", "5m", .. Trust], input, _credentials?.ApiKey);

    public Task<byte[]> Pbm(params string[] words) =>
        _programs.Run("pbm", ["--timeout", "600", .. Trust, _pbmAddress, .. words], apiKey: _credentials?.ApiKey);

    public async Task Kill()
    {
        if (_process.HasExited)
            throw new SmokeFailure("the node runs until it is killed", $"exit code {await _process.WaitForExit()}");
        _process.Kill();
        await _process.WaitForExit();
        CheckLog();
    }

    /// <summary>Ends the node's input: the one way to ask for a clean stop that all systems have.</summary>
    public async Task Stop()
    {
        await _process.EndInput([]);
        if (await _process.WaitForExit() is not 0 and var code)
            throw new SmokeFailure("the node stops with exit code 0", $"exit code {code}");
        CheckLog();
    }

    public void Dispose() => Http.Dispose();

    private void CheckLog()
    {
        if (_process.Log.FirstOrDefault(line => Regex.IsMatch(line, @"\dZ error |Unhandled exception")) is { } error)
            throw new SmokeFailure("no error in the node's log", error);
    }
}

/// <param name="AuthorityFile">Relative to the working folder.</param>
internal sealed record Credentials(string AuthorityFile, string ApiKey);
