using System.Diagnostics;

namespace KvBench.Conditions;

/// <summary>Clients that write in one way, in a closed loop. It adds up the windows in which it runs.</summary>
/// <param name="nodes">Their processor time is counted.</param>
internal sealed class WriteLoad(
    IReadOnlyList<Server> nodes, IReadOnlyList<Writer> writers, Func<Writer, ValueTask<int>> write)
{
    private readonly List<Tally> _tallies = [];
    private TimeSpan _length;
    private double _microseconds;

    public int Clients => writers.Count;

    /// <summary>The successful writes of each client.</summary>
    public IEnumerable<int> Successes =>
        _tallies.GroupBy(tally => tally.Client, (_, windows) => windows.Sum(tally => tally.Successes));

    public double WritesPerSecond => Successes.Sum() / _length.TotalSeconds;

    /// <summary>The processor time of all nodes for a successful write.</summary>
    public double Microseconds => _microseconds / Successes.Sum();

    /// <summary>Answers with 412.</summary>
    public int Conflicts => _tallies.Sum(tally => tally.Conflicts);

    public int Errors => _tallies.Sum(tally => tally.Errors);

    /// <summary>The longest time that a client went without a success.</summary>
    public TimeSpan LongestWait => _tallies.Max(tally => tally.LongestWait);

    /// <summary>Runs without counting.</summary>
    public Task WarmUp(TimeSpan length) => RunAll(length);

    public async Task Measure(TimeSpan length)
    {
        var (before, clock) = (nodes.Sum(node => node.Processor.TotalMicroseconds), Stopwatch.StartNew());
        _tallies.AddRange(await RunAll(length));
        _length += clock.Elapsed;
        _microseconds += nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
    }

    private Task<Tally[]> RunAll(TimeSpan length) =>
        Task.WhenAll(Enumerable.Range(0, writers.Count).Select(client => Run(client, length)));

    private async Task<Tally> Run(int client, TimeSpan length)
    {
        var (clock, lastSuccess) = (Stopwatch.StartNew(), TimeSpan.Zero);
        var (successes, conflicts, errors, longestWait) = (0, 0, 0, TimeSpan.Zero);
        while (clock.Elapsed < length)
        {
            var status = await write(writers[client]);
            if (clock.Elapsed - lastSuccess is var wait && wait > longestWait)
                longestWait = wait;
            if (status == 201)
                (successes, lastSuccess) = (successes + 1, clock.Elapsed);
            else if (status == 412)
                conflicts++;
            else
                errors++;
        }

        return new Tally(client, successes, conflicts, errors, longestWait);
    }

    private sealed record Tally(int Client, int Successes, int Conflicts, int Errors, TimeSpan LongestWait);
}
