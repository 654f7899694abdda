using System.Diagnostics;
using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>A ring that takes part in the comparison.</summary>
internal abstract class Side(string name, IReadOnlyList<Server> servers)
{
    /// <summary>A server that uses less of a core than this has no work left from a load.</summary>
    private const double QuietShare = 0.12;

    private static readonly TimeSpan Sample = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan SettlingLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan WakingLimit = TimeSpan.FromSeconds(30);

    public string Name => name;

    /// <summary>Processor time that all its servers have used so far.</summary>
    public TimeSpan Processor => TimeSpan.FromTicks(servers.Sum(server => server.Processor.Ticks));

    protected static Put Probe { get; } = new("probe", "probe"u8.ToArray());

    protected IReadOnlyList<Server> Servers => servers;

    /// <summary>How much of the warm-up it needs.</summary>
    public virtual double WarmUpShare => 1;

    /// <summary>Opens a connection to the server that takes the load.</summary>
    public abstract StoreClient Connect();

    /// <summary>Does the upkeep that the store leaves to its operator after writes.</summary>
    public abstract void Tidy();

    /// <summary>Stops the processes, so that they take no processor time from the other side.</summary>
    public void Pause() => SendAll(Signal.Stop);

    /// <summary>Lets the processes run; done when they work together again.</summary>
    /// <exception cref="TimeoutException">They do not.</exception>
    public async Task Resume(CancellationToken cancellation)
    {
        SendAll(Signal.Continue);
        var clock = Stopwatch.StartNew();
        while (await Check() is { Failure: { } failure })
        {
            if (clock.Elapsed > WakingLimit)
                throw new TimeoutException($"{name} is not ready after {WakingLimit.TotalSeconds} s: {failure}");
            await Task.Delay(Sample / 4, cancellation);
        }
    }

    /// <summary>Waits for work in the background, such as flushes, to end; at most for five seconds.</summary>
    public async Task Settle(CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < SettlingLimit;)
        {
            if (await ShareOfCore(Sample, cancellation) < QuietShare * servers.Count)
                return;
        }
    }

    /// <summary>How much of one core all its servers use from now on, for so long.</summary>
    public async Task<double> ShareOfCore(TimeSpan length, CancellationToken cancellation)
    {
        var (before, clock) = (Processor, Stopwatch.StartNew());
        await Task.Delay(length, cancellation);
        return (Processor - before) / clock.Elapsed;
    }

    /// <summary>Succeeds if all servers work together.</summary>
    protected abstract Task<Answer> Check();

    /// <summary>Writes through each server in turn, until one fails.</summary>
    protected Answer ProbeAll(Func<Uri, StoreClient> connect)
    {
        foreach (var server in servers)
        {
            using var client = connect(server.Url);
            if (client.Ask(Probe) is { Failure: not null } failed)
                return failed;
        }

        return Answer.Success;
    }

    private void SendAll(int signal)
    {
        foreach (var server in servers)
            server.Send(signal);
    }
}
