using System.Diagnostics;
using KvTesting.Platform;

namespace KvBench.Rings;

/// <summary>Servers that are measured together, ours or etcd's, with their data in a temporary folder.</summary>
internal abstract class Ring(string name, int size) : IAsyncDisposable
{
    /// <summary>A server that uses less of a core than this has no work left from a load.</summary>
    private const double QuietShare = 0.12;

    private static readonly TimeSpan Sample = TimeSpan.FromMilliseconds(200);

    public string Name => name;

    public int Size => size;

    /// <summary>How long <see cref="Settle"/> waits at most.</summary>
    public TimeSpan SettlingLimit { get; init; } = Scale.Seconds(5);

    /// <summary>How callers may connect. The first is the usual way.</summary>
    public abstract IReadOnlyList<Way> Ways { get; }

    /// <summary>Its index, as of the last <see cref="WaitUntilWhole"/>; null if the store has none.</summary>
    public int? Leader { get; protected set; }

    /// <summary>One for each start after which the ring was warmed up.</summary>
    public List<WarmUp> WarmUps { get; } = [];

    /// <summary>CPU time that all servers have used so far.</summary>
    public virtual TimeSpan Processor => TimeSpan.FromTicks(Processes.Sum(process => process.Processor.Ticks));

    /// <summary>The mean resident memory of a server.</summary>
    public virtual double Mebibytes => Processes.Average(process => process.Memory) / (1 << 20);

    public IEnumerable<ChildProcess> Processes => Enumerable.Range(0, size).Select(ProcessOf);

    protected static Put Probe { get; } = new("probe", "probe"u8.ToArray());

    /// <summary>A sample of a server's metrics; 0 if it has none.</summary>
    public static async Task<double> Metric(Uri server, string series)
    {
        using var http = new HttpClient();
        return Sum(await http.GetStringAsync(new Uri(server, "/metrics")), series);
    }

    /// <summary>A series in the text of some metrics. A name without labels stands for all its series.</summary>
    public static double Sum(string metrics, string series) => metrics.Split('\n')
        .Where(line => line.StartsWith(series, StringComparison.Ordinal) && line[series.Length] is ' ' or '{')
        .Sum(line => double.Parse(line[line.LastIndexOf(' ')..]));

    public abstract ChildProcess ProcessOf(int server);

    /// <summary>Launches the servers that do not run, and waits until all are ready.</summary>
    public abstract Task Start();

    public abstract IStoreClient Connect(int server);

    /// <summary>One client for each caller.</summary>
    public virtual IStoreClient[] Connect(int callers, Way way) => [.. ServersOf(callers, way).Select(Connect)];

    /// <summary>For each caller, a client of the kind that the load asks for. Callers may share one.</summary>
    public virtual IStoreClient[] Connect(Workload load, Way way) => Connect(load.Callers, way);

    /// <summary>Does the upkeep that the store leaves to its operator after writes.</summary>
    public virtual Task Tidy() => Task.CompletedTask;

    public Task Kill(int server)
    {
        ProcessOf(server).Kill();
        return ProcessOf(server).WaitForExit(Eventually.Patience);
    }

    /// <summary>Replaces all processes, running or paused, and keeps their data.</summary>
    public async Task Restart()
    {
        await Task.WhenAll(Enumerable.Range(0, size).Select(Kill));
        await Start();
        await WaitUntilWhole();
    }

    /// <summary>Replaces all processes, and gives them empty folders.</summary>
    public virtual async Task StartAnew()
    {
        await Task.WhenAll(Enumerable.Range(0, size).Select(Wipe));
        await Start();
    }

    /// <summary>Kills a server and deletes its data.</summary>
    public async Task Wipe(int server)
    {
        await Kill(server);
        await Task.Run(() => Directory.Delete(FolderOf(server), recursive: true));
    }

    /// <summary>Stops the processes, so that they take no CPU time from another ring.</summary>
    public virtual void Pause() => SendAll(Signal.Stop);

    public async Task Resume()
    {
        SendAll(Signal.Continue);
        if (Processes.FirstOrDefault(process => process.HasExited) is { } ended)
            await Recover($"a server of {name} ended with {ended.ExitCode}:\n{ended.Output}");
        await WaitUntilWhole();
    }

    public Task WaitUntilWhole() => Eventually.Holds(
        () => Check().WaitAsync(Eventually.Patience), answer => answer.IsSuccess, $"all servers of {name} at work",
        Eventually.Patience, everyMs: 50);

    /// <summary>Waits for work in the background, such as flushes, to end.</summary>
    /// <returns>The CPU time that it took.</returns>
    public async Task<TimeSpan> Settle()
    {
        var before = Processor;
        var used = TimeSpan.Zero;
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < SettlingLimit && await ShareOfCore(Sample) >= QuietShare * size)
            used = Processor - before;
        return used;
    }

    /// <summary>How much of one core all servers use from now on, for this long.</summary>
    public async Task<double> ShareOfCore(TimeSpan length)
    {
        var before = Processor;
        var clock = Stopwatch.StartNew();
        await Task.Delay(length);
        return (Processor - before) / clock.Elapsed;
    }

    /// <summary>Ending a process waits for its output, which only the sockets' thread can read.</summary>
    public async ValueTask DisposeAsync() => await Task.Run(End);

    protected abstract void End();

    /// <summary>A server has ended between two turns.</summary>
    protected virtual Task Recover(string report) => throw new InvalidOperationException(report);

    protected abstract string FolderOf(int server);

    /// <summary>Succeeds if all servers work together.</summary>
    protected abstract Task<Answer> Check();

    protected IEnumerable<int> ServersOf(int callers, Way way) =>
        Enumerable.Range(0, callers).Select(caller => way.IsSpread ? caller % size : Leader ?? 0);

    /// <summary>Writes through each server in turn, until one fails.</summary>
    protected async Task<Answer> ProbeAll(Func<int, IStoreClient> connect)
    {
        for (var server = 0; server < size; server++)
        {
            using var client = connect(server);
            if (await client.Ask(Probe) is { IsSuccess: false } failed)
                return failed;
        }

        return Answer.Success;
    }

    private void SendAll(int signal)
    {
        foreach (var process in Processes.Where(process => !process.HasExited))
            process.Send(signal);
    }
}

/// <summary>How the callers of a <see cref="Workload"/> reach a ring.</summary>
/// <param name="IsSpread">They are spread over all servers, rather than ask the leader or the first node.</param>
/// <param name="IsShared">Whether the clients of a server share one connection, rather than have one each.</param>
internal sealed record Way(string Name, bool IsSpread = false, bool IsShared = false)
{
    /// <summary>The time that the store is told it has for each request; null = its default.</summary>
    public TimeSpan? Deadline { get; init; }

    /// <summary>Our nodes see these callers as another client: with their own address and API key.</summary>
    public bool IsNeighbour { get; init; }
}
