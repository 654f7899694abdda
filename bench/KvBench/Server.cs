using System.Diagnostics;
using System.Globalization;

namespace KvBench;

/// <summary>A running server that is measured: one of our nodes, or a member of etcd.</summary>
internal sealed class Server(
    string program, string name, int port, string[] arguments, params (string Name, string Value)[] environment)
    : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly ChildProcess _process = new(arguments, environment.ToDictionary(), program, isShortLived: false);

    public Uri Url { get; } = new($"http://127.0.0.1:{port}");

    public int ProcessId => _process.Id;

    /// <inheritdoc cref="ChildProcess.Memory"/>
    public long Memory => _process.Memory;

    /// <inheritdoc cref="ChildProcess.Processor"/>
    public TimeSpan Processor => _process.Processor;

    public string Log => _process.Output;

    public async Task WaitUntilAnswering(string path)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        try
        {
            await Eventually.Holds(() => Answers(http, path), $"an answer to {path}", Limit);
        }
        catch (TimeoutException timeout)
        {
            throw Failure("did not answer", timeout);
        }
    }

    /// <summary>A sample of the node's metrics; 0 if it has none.</summary>
    /// <param name="series">The name with its labels, as <c>/metrics</c> prints it.</param>
    public async Task<double> Metric(string series)
    {
        using var http = new HttpClient();
        return (await http.GetStringAsync(new Uri(Url, "/metrics"))).Split('\n')
            .Where(line => line.StartsWith(series + " ", StringComparison.Ordinal))
            .Sum(line => double.Parse(line[series.Length..], CultureInfo.InvariantCulture));
    }

    /// <summary>Sends a <see cref="Signal"/>; done when the process has ended.</summary>
    public Task End(int signal)
    {
        Send(signal);
        return _process.WaitForExit(Limit);
    }

    /// <summary>Sends a <see cref="Signal"/>, unless the process has ended, as it may have after Ctrl+C.</summary>
    public void Send(int signal)
    {
        if (!_process.HasExited)
            _process.Send(signal);
    }

    /// <summary>
    /// Lowers the server's priority, so the load generator runs first, as if it had a machine of its own.
    /// </summary>
    public void GiveWay()
    {
        var threads = new DirectoryInfo($"/proc/{ProcessId}/task").GetDirectories().Select(thread => thread.Name);
        using var renice = Process.Start(
            new ProcessStartInfo("renice", ["-n", "15", "-p", .. threads]) { RedirectStandardOutput = true })!;
        renice.WaitForExit();
    }

    public void Dispose() => _process.Dispose();

    private async Task<bool> Answers(HttpClient http, string path)
    {
        if (_process.HasExited)
            throw Failure($"ended with {_process.ExitCode}");
        try
        {
            using var answer = await http.GetAsync(new Uri(Url, path));
            return answer.IsSuccessStatusCode;
        }
        catch (Exception notYet) when (notYet is HttpRequestException or TaskCanceledException)
        {
            return false;
        }
    }

    private InvalidOperationException Failure(string what, Exception? cause = null) =>
        new($"{name} {what}; its log ends with\n{string.Join('\n', Log.TrimEnd().Split('\n').TakeLast(5))}", cause);
}
