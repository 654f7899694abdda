using System.Collections.Concurrent;
using System.Diagnostics;

namespace KvBench.Loads;

/// <summary>
/// Sends requests at a fixed rate, whatever the answers, as many independent clients do. Latency counts from the moment
/// a request was due (as in wrk2), which avoids coordinated omission.
/// </summary>
/// <param name="clients">Usually <see cref="Connections"/> for each server. The last ones are used first.</param>
internal sealed class PacedLoad(IEnumerable<IEnumerable<IStoreClient>> clients, Workload load) : IDisposable
{
    /// <summary>
    /// For each server. A request fails at once if none is free: after waiting, it would reach the node just before its
    /// client gives up.
    /// </summary>
    public const int Connections = 4_000;

    /// <summary>
    /// A later answer counts as a failure. Its connection stays open, because thousands of reconnects a second would
    /// take more CPU time than the nodes do.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private static readonly Answer Unanswered = new("no answer in time");

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Random _random = new(1);

    private readonly ConcurrentStack<IStoreClient>[] _idle =
        [.. clients.Select(ofServer => new ConcurrentStack<IStoreClient>(ofServer))];

    private int _unanswered;

    /// <param name="servers">How many are asked, in turn.</param>
    /// <param name="connect">Makes a client for the server with this index.</param>
    public PacedLoad(int servers, Func<int, IStoreClient> connect, Workload load)
        : this(Enumerable.Range(0, servers).Select(each => Enumerable.Repeat(each, Connections).Select(connect)), load)
    {
    }

    /// <summary>
    /// A request that the generator has fallen further behind with is not sent. At a rate that it cannot reach, its own
    /// delay would otherwise make every answer late.
    /// </summary>
    public TimeSpan MaxLag { get; init; } = TimeSpan.MaxValue;

    public Task<Timeline> Run(double rate, TimeSpan length) => Run(rate, Task.Delay(length));

    /// <summary>
    /// Sends this many requests a second until a task ends. The last answers may still be due, so that the next phase
    /// follows without a gap: call <see cref="Finish"/> before reading the result.
    /// </summary>
    public async Task<Timeline> Run(double rate, Task end)
    {
        // The timers of tasks are too coarse for the pace.
        var timeline = await Task.Factory.StartNew(() => Pace(rate, end), TaskCreationOptions.LongRunning);
        await end;
        return timeline;
    }

    public Task Finish() => Eventually.Holds(() => Volatile.Read(ref _unanswered) == 0, "the last answers");

    public void Dispose()
    {
        foreach (var client in _idle.SelectMany(idle => idle))
            client.Dispose();
    }

    private Timeline Pace(double rate, Task end)
    {
        var start = _clock.Elapsed;
        var done = new ConcurrentQueue<Exchange>();
        for (var sent = 0; !end.IsCompleted; Thread.Sleep(1))
        {
            for (var due = (_clock.Elapsed - start).TotalSeconds * rate; sent < due; sent++)
                _ = Ask(_idle[sent % _idle.Length], TimeSpan.FromSeconds(sent / rate));
        }

        return new Timeline(done, _clock.Elapsed - start);

        async Task Ask(ConcurrentStack<IStoreClient> idle, TimeSpan due)
        {
            if (_clock.Elapsed - start - due > MaxLag || !idle.TryPop(out var client))
            {
                done.Enqueue(new Exchange(due, TimeSpan.Zero, Answer.NotSent));
                return;
            }

            Interlocked.Increment(ref _unanswered);
            var answer = await client.Ask(load.Next(0, _random));
            var took = _clock.Elapsed - start - due;
            done.Enqueue(new Exchange(due, took, took < Timeout ? answer : Unanswered));
            idle.Push(client);
            Interlocked.Decrement(ref _unanswered);
        }
    }
}
