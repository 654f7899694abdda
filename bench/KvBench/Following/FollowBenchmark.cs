using KvBench.Transfers;

namespace KvBench.Following;

/// <summary>Puts the same loads on one ring, in turns with and without a follower.</summary>
/// <param name="rate">PUTs a second. The transfers run as fast as they can.</param>
internal sealed class FollowBenchmark(NodeRing ring, int rate, TimeSpan turn) : IDisposable
{
    private const string Legend = """
        A point's age is the time since its completeUntil, sampled throughout the turns with a follower.
        CPU times are in microseconds for each successful PUT or transfer. The ring's is that of its three nodes.

        """;

    /// <summary>With the default, the nodes would log their changes for a minute after a follower has gone.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(5);

    private static readonly DataSet Data = new(Scale.Count(50_000), ValueSize: 100);

    private readonly List<FollowTurn> _turns = [];
    private Follower? _follower;

    private (string Title, Func<TimeSpan, Task<(long Served, int Failed)>> Run)[] Loads =>
        [($"{rate:N0} PUTs a second", Put), (Bank.Separate.Title, Transfer)];

    public static NodeRing NewRing(string build) => new(
        NodeRing.Product, new RingOptions { Nodes = 3, Settings = [$"kv.watch.linger={Linger.Seconds}s"] }, build);

    public async Task<string> Run(TimeSpan warmUp, int rounds)
    {
        Console.WriteLine("filling and warming up");
        await ring.Start();
        await ring.Fill(Data);
        await Bank.Separate.Open(ring);
        await SetFollowed(true);
        foreach (var (_, run) in Enumerable.Reverse(Loads))
            await run(warmUp / Loads.Length);

        for (var round = 0; round < rounds; round++)
        {
            foreach (var isFollowed in new[] { round % 2 == 0, round % 2 == 1 })
            {
                await SetFollowed(isFollowed);
                foreach (var (title, run) in Loads)
                    _turns.Add(await Measure(title, run));
            }
        }

        await Bank.Separate.Audit(ring);
        return $"{FollowTurn.Table(_turns)}\n{Legend}";
    }

    public void Dispose() => _follower?.Dispose();

    private async Task SetFollowed(bool isFollowed)
    {
        if (isFollowed)
        {
            await (_follower ??= new(ring)).WaitForFirstPoint();
        }
        else if (_follower is { } former)
        {
            _follower = null;
            await Task.Run(former.Dispose);
            await Task.Delay(2 * Linger);
        }

        await ring.Settle();
    }

    private async Task<FollowTurn> Measure(string title, Func<TimeSpan, Task<(long Served, int Failed)>> run)
    {
        Console.WriteLine($"{title}, {(_follower is null ? "without" : "with")} a follower");
        var (start, ofRing, ofFollower) = (DateTime.UtcNow, ring.Processor, _follower?.Processor);
        var (served, failed) = await run(turn);
        var end = DateTime.UtcNow;
        await ring.Settle();
        return new(title, served, failed, end - start, ring.Processor - ofRing)
        {
            Follower = _follower?.Processor - ofFollower,
            Ages = _follower?.AgesBetween(start, end) ?? [],
        };
    }

    private async Task<(long, int)> Put(TimeSpan length)
    {
        var timeline = await ring.Pace(ring.Size, Data.Puts, rate, Task.Delay(length));
        return (timeline.Count - timeline.Failed, timeline.Failed);
    }

    private async Task<(long, int)> Transfer(TimeSpan length)
    {
        var tally = await ring.Load(Bank.Separate.NewLoad(), Task.Delay(length), ring.Ways[^1]);
        return (tally.Total.Entries, tally.Failed);
    }
}
