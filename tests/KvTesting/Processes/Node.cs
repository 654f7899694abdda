using System.Globalization;
using System.Net;
using KvTesting.Platform;

namespace KvTesting.Processes;

/// <summary>
/// One node of a cluster under test: its addresses and folder stay the same while its process comes and goes.
/// </summary>
public sealed class Node(string name, string dataFolder) : IDisposable
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(2);

    private readonly HttpClient _health = new() { Timeout = TimeSpan.FromSeconds(2) };
    private ChildProcess? _process;

    public string Name { get; } = name;

    public int HttpPort { get; } = FreePorts.Next();

    /// <summary>Used only in a secured ring.</summary>
    public int HttpsPort { get; } = FreePorts.Next();

    /// <summary>A data folder that is used again needs its former one.</summary>
    public int RemotePort { get; init; } = FreePorts.Next();

    public int PbmPort { get; } = FreePorts.Next();

    public string DataFolder { get; } = dataFolder;

    /// <summary>The build that the next launch runs.</summary>
    public string Binary { get; set; } = KvNodeBinary.Path;

    /// <summary>The zone that the next launch names; null = none.</summary>
    public string? Zone { get; set; }

    /// <summary>Which of the <see cref="Journals"/> the next launch names; null = none.</summary>
    public string? Journal { get; set; }

    /// <summary>A command that the next launch runs the node with. It must keep its process for the node.</summary>
    public IReadOnlyList<string> Through { get; set; } = [];

    /// <summary>Whether it runs as in production, without the time limits and the tuning for tests.</summary>
    public bool UsesDefaults { get; set; }

    /// <summary>Added to the environment at each launch.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public Uri Url => new($"http://127.0.0.1:{HttpPort}");

    /// <summary>Its name in the ring.</summary>
    public string Address => $"127.0.0.1:{RemotePort}";

    public bool IsRunning => _process is { HasExited: false };

    public ChildProcess Process => _process ?? throw new InvalidOperationException($"{Name} was never started");

    public void Launch(string peers, params string[] more)
    {
        if (IsRunning)
            throw new InvalidOperationException($"{Name} runs already");
        _process?.Dispose();
        string[] zone = Zone is null ? [] : ["--zone", Zone];
        string[] ending = ProcessControl.HasSignals ? [] : ["--end-with-stdin"];
        string[] journal = Journal is null ? [] : ["--journal", Journal];
        string[] command =
        [
            .. Through, "dotnet", Binary, "run", .. ending, .. journal,
            "--http-port", HttpPort.ToString(CultureInfo.InvariantCulture),
            "--remote-port", RemotePort.ToString(CultureInfo.InvariantCulture),
            "--pbm-port", PbmPort.ToString(CultureInfo.InvariantCulture),
            "--data", DataFolder, "--peers", peers, .. zone, .. UsesDefaults ? [] : BusyMachine.Arguments, .. more,
        ];
        _process = new ChildProcess(
            command[1..], Variables, command[0], isShortLived: !UsesDefaults, hasInput: !ProcessControl.HasSignals);
    }

    /// <summary>Waits until the node says that it is ready; returns how long that took.</summary>
    public async Task<TimeSpan> WaitUntilReady()
    {
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < StartLimit)
        {
            if (Process.HasExited)
                throw new InvalidOperationException(
                    $"{Name} ended with {Process.ExitCode} instead of starting:\n{Process.Output}");
            if (await IsReady())
                return clock.Elapsed;
            // A refused connection costs several exceptions, and takes their time from the starting node.
            await Task.Delay(Process.Output.Contains("Listening on", StringComparison.Ordinal) ? 10 : 100);
        }

        throw new TimeoutException(
            $"{Name} was not ready within {StartLimit.TotalSeconds} s; it said:\n{Process.Output}");
    }

    /// <summary>kill -9, and the end of the process.</summary>
    public async Task Kill()
    {
        if (Process.HasExited)
            throw new InvalidOperationException(
                $"{Name} ended with {Process.ExitCode} before it was killed:\n{Process.Output}");
        Process.Kill();
        await Process.WaitForExit(Eventually.Patience);
    }

    /// <summary>SIGTERM, or on Windows the end of its input, and a clean end.</summary>
    public async Task Stop()
    {
        if (ProcessControl.HasSignals)
            Process.Send(Signal.Terminate);
        else
            Process.Input.Close();
        await Process.WaitForExit(Eventually.Patience);
        if (Process.ExitCode != 0)
            throw new InvalidOperationException($"{Name} ended with {Process.ExitCode} at a stop:\n{Process.Output}");
    }

    /// <summary>The process keeps its connections and answers nothing.</summary>
    public void Pause() => Process.Pause();

    public void Resume() => Process.Resume();

    public void Dispose()
    {
        _health.Dispose();
        _process?.Dispose();
    }

    private async Task<bool> IsReady()
    {
        try
        {
            using var answer = await _health.GetAsync(new Uri(Url, "/health/ready"));
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (Exception notYet) when (notYet is HttpRequestException or TaskCanceledException)
        {
            return false;
        }
    }
}
