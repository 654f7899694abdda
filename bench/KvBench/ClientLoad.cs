using System.Diagnostics;
using Akka.Kv.Client;

namespace KvBench;

/// <summary>Clients that repeat one kind of request, in a closed loop. It adds up its windows.</summary>
/// <param name="nodes">Their processor time and their ballots are counted.</param>
/// <param name="senders">Each makes one request of its client, and returns the status.</param>
internal sealed class ClientLoad(IReadOnlyList<Server> nodes, IReadOnlyList<Func<ValueTask<int>>> senders)
{
    private readonly Tally[] _tallies = [.. senders.Select(_ => new Tally())];
    private TimeSpan _length;
    private double _microseconds;
    private double _ballots;

    public int Clients => senders.Count;

    /// <summary>The successful requests of each client.</summary>
    public IEnumerable<int> Successes => _tallies.Select(tally => tally.Successes);

    public double PerSecond => Successes.Sum() / _length.TotalSeconds;

    /// <summary>The processor time of all nodes for a successful request.</summary>
    public double Microseconds => _microseconds / Successes.Sum();

    public double BallotsPerWrite => _ballots / Successes.Sum();

    /// <summary>Answers with 412.</summary>
    public int Refusals => _tallies.Sum(tally => tally.Refusals);

    public int Errors => _tallies.Sum(tally => tally.Errors);

    /// <summary>The longest time that a client has tried without a success, also across windows.</summary>
    public TimeSpan LongestWait => _tallies.Max(tally => tally.LongestWait);

    public static ClientLoad Of<T>(IReadOnlyList<Server> nodes, T[] clients, Func<T, ValueTask<int>> send) =>
        new(nodes, Array.ConvertAll<T, Func<ValueTask<int>>>(clients, client => () => send(client)));

    public static ClientLoad OfCalls(IReadOnlyList<Server> nodes, KvClient[] clients, Func<KvClient, Task> call) =>
        Of(nodes, clients, kv => StatusOf(call(kv)));

    /// <summary>Runs without counting.</summary>
    public Task WarmUp(TimeSpan length) => Task.WhenAll(senders.Select(sender => Run(sender, new Tally(), length)));

    public async Task Measure(TimeSpan length)
    {
        var ballots = await Ballots();
        var (before, clock) = (nodes.Sum(node => node.Processor.TotalMicroseconds), Stopwatch.StartNew());
        await Task.WhenAll(senders.Zip(_tallies, (sender, tally) => Run(sender, tally, length)));
        _length += clock.Elapsed;
        _microseconds += nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
        _ballots += await Ballots() - ballots;
    }

    private static async Task Run(Func<ValueTask<int>> send, Tally tally, TimeSpan length)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed is var began && began < length;)
            tally.Count(await send(), clock.Elapsed - began);
    }

    private static async ValueTask<int> StatusOf(Task call)
    {
        try
        {
            await call;
            return 200;
        }
        catch (KvException e) when (e is not KvRefusedException)
        {
            return 504;
        }
    }

    private async Task<double> Ballots() =>
        (await Task.WhenAll(nodes.Select(node => node.Metric("kv_ballots_total")))).Sum();

    private sealed class Tally
    {
        private TimeSpan _wait;

        public int Successes { get; private set; }

        public int Refusals { get; private set; }

        public int Errors { get; private set; }

        public TimeSpan LongestWait { get; private set; }

        public void Count(int status, TimeSpan took)
        {
            _wait += took;
            if (_wait > LongestWait)
                LongestWait = _wait;
            if (status is 200 or 201)
                (Successes, _wait) = (Successes + 1, TimeSpan.Zero);
            else if (status == 412)
                Refusals++;
            else
                Errors++;
        }
    }
}
