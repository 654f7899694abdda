using System.Diagnostics;
using System.Globalization;

namespace KvBench;

/// <summary>A server process of the benchmark, ended with it; its error output goes to a file.</summary>
internal sealed class Server : IDisposable
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(2);

    private readonly Process _process;
    private readonly string _name;
    private readonly string _log;

    private Server(string name, string log, Process process, Uri url)
    {
        _name = name;
        _log = log;
        _process = process;
        Url = url;
    }

    public Uri Url { get; }

    public int ProcessId => _process.Id;

    /// <summary>Resident memory, in bytes.</summary>
    public long Memory
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    /// <summary>Processor time used so far.</summary>
    public TimeSpan Processor
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>A program of this repository.</summary>
    public static Server Start(
        string name, int port, string log, string[] arguments, params (string Name, string Value)[] environment) =>
        Launch("dotnet", name, port, log, arguments, environment);

    public static Server Launch(
        string program, string name, int port, string log, string[] arguments,
        params (string Name, string Value)[] environment)
    {
        var start = new ProcessStartInfo(program) { RedirectStandardError = true, RedirectStandardOutput = true };
        foreach (var argument in arguments)
            start.ArgumentList.Add(argument);
        foreach (var (variable, value) in environment)
            start.Environment[variable] = value;
        var process = new Process { StartInfo = start };
        var writer = TextWriter.Synchronized(new StreamWriter(log) { AutoFlush = true });
        process.OutputDataReceived += (_, line) => writer.WriteLine(line.Data);
        process.ErrorDataReceived += (_, line) => writer.WriteLine(line.Data);
        process.Start();
        process.BeginErrorReadLine();
        process.BeginOutputReadLine();
        return new Server(name, log, process, new Uri($"http://127.0.0.1:{port}"));
    }

    public async Task WaitUntilAnswering(string path)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < StartLimit && !_process.HasExited)
        {
            try
            {
                using var answer = await http.GetAsync(new Uri(Url, path));
                if (answer.IsSuccessStatusCode)
                    return;
            }
            catch (Exception notYet) when (notYet is HttpRequestException or TaskCanceledException)
            {
                // Asked again until the limit.
            }

            await Task.Delay(10);
        }

        throw new InvalidOperationException($"{_name} did not answer; its log ends with\n{EndOfLog()}");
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

    /// <summary>Sends a signal; done when the process has ended.</summary>
    /// <param name="signal">As <c>kill</c> takes it: <c>TERM</c>, <c>KILL</c>.</param>
    public async Task End(string signal)
    {
        Signal(signal);
        await _process.WaitForExitAsync();
    }

    /// <summary>Sends a signal; done when it was sent.</summary>
    /// <param name="signal">As <c>kill</c> takes it: <c>STOP</c>, <c>CONT</c>.</param>
    public void Signal(string signal) => Signal(signal, [this]);

    /// <summary>Sends a signal to all these servers at the same moment.</summary>
    public static void Signal(string signal, IEnumerable<Server> servers) => Run(
        "kill", ["-s", signal, .. servers.Select(server => server.ProcessId.ToString(CultureInfo.InvariantCulture))]);

    /// <summary>
    /// Lowers the server's priority, so the load generator runs first, as if it had a machine of its own.
    /// </summary>
    public void GiveWay() => Run(
        "renice", ["-n", "15", "-p", .. Directory.GetDirectories($"/proc/{ProcessId}/task").Select(Path.GetFileName)!]);

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
            _process.WaitForExit();
        }

        _process.Dispose();
    }

    private string EndOfLog()
    {
        using var file = new FileStream(_log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(file);
        return string.Join('\n', reader.ReadToEnd().TrimEnd().Split('\n').TakeLast(5));
    }

    private static void Run(string program, string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        process.WaitForExit();
    }
}
