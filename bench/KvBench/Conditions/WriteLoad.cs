using System.Diagnostics;

namespace KvBench.Conditions;

/// <summary>Clients that write in one way, in a closed loop. It joins the windows in which it runs.</summary>
/// <param name="nodes">Their processor time and their ballots are counted.</param>
/// <param name="writers">Each makes one write of its client, and returns the status.</param>
internal sealed class WriteLoad(IReadOnlyList<Server> nodes, IReadOnlyList<Func<ValueTask<int>>> writers)
{
    private readonly Tally[] _tallies = [.. writers.Select(_ => new Tally())];
    private TimeSpan _length;
    private double _microseconds;
    private double _ballots;

    public int Clients => writers.Count;

    /// <summary>The successful writes of each client.</summary>
    public IEnumerable<int> Successes => _tallies.Select(tally => tally.Successes);

    public double WritesPerSecond => Successes.Sum() / _length.TotalSeconds;

    /// <summary>The processor time of all nodes for a successful write.</summary>
    public double Microseconds => _microseconds / Successes.Sum();

    public double BallotsPerWrite => _ballots / Successes.Sum();

    /// <summary>Answers with 412.</summary>
    public int Refusals => _tallies.Sum(tally => tally.Refusals);

    public int Errors => _tallies.Sum(tally => tally.Errors);

    /// <summary>The longest time that a client has tried without a success, also across windows.</summary>
    public TimeSpan LongestWait => _tallies.Max(tally => tally.LongestWait);

    public static WriteLoad Of<T>(IReadOnlyList<Server> nodes, T[] clients, Func<T, ValueTask<int>> write) =>
        new(nodes, Array.ConvertAll<T, Func<ValueTask<int>>>(clients, client => () => write(client)));

    /// <summary>Runs without counting.</summary>
    public Task WarmUp(TimeSpan length) => Task.WhenAll(writers.Select(writer => Run(writer, new Tally(), length)));

    public async Task Measure(TimeSpan length)
    {
        var ballots = await Ballots();
        var (before, clock) = (nodes.Sum(node => node.Processor.TotalMicroseconds), Stopwatch.StartNew());
        await Task.WhenAll(writers.Zip(_tallies, (writer, tally) => Run(writer, tally, length)));
        _length += clock.Elapsed;
        _microseconds += nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
        _ballots += await Ballots() - ballots;
    }

    private static async Task Run(Func<ValueTask<int>> write, Tally tally, TimeSpan length)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed is var began && began < length;)
            tally.Count(await write(), clock.Elapsed - began);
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
            if (status == 201)
                (Successes, _wait) = (Successes + 1, TimeSpan.Zero);
            else if (status == 412)
                Refusals++;
            else
                Errors++;
        }
    }
}
