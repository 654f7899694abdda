using System.Collections.Concurrent;
using System.Diagnostics;
using Xunit.Abstractions;

namespace KvCluster.Tests.Health;

[Needs(Need.SlowDisks)]
public sealed class OverloadTests(ITestOutputHelper output) : IDisposable
{
    private const int Callers = 600;

    private static readonly string Value = new('v', 100_000);

    private static readonly string[] Probes = ["/health/ready", "/health/ready?quorum=true"];

    /// <summary>The users' deadlines and limits, except that a stall of the whole machine is no failure.</summary>
    private readonly Cluster _ring = new(new RingOptions
    {
        Nodes = 3,
        UsesDefaults = true,
        CanSlowDisks = true,
        JoinsCluster = false,
        Settings = ["kv.peers.silent-after=5s"],
    });

    private readonly ConcurrentDictionary<int, int> _answers = [];

    [Fact]
    public async Task A_minute_of_overload_leaves_all_nodes_ready()
    {
        await _ring.StartStopped();
        await WriteThroughEachNode();

        // However fast the machine is, the callers then have several deadlines' worth of values in flight.
        _ring.SlowDisks(TimeSpan.FromMilliseconds(300));
        using var minute = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var callers = Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => Call(caller, minute.Token)));
        var failedProbes = await Task.WhenAll(_ring.Nodes.Select(node => ProbeUntil(callers, node)));
        await callers;

        var answers = string.Join(", ", _answers.Select(one => $"{one.Value} times {one.Key}").Order());
        output.WriteLine(answers);
        Assert.True(Array.TrueForAll(failedProbes, probe => probe is null), string.Join('\n', failedProbes));
        Assert.True(_answers.GetValueOrDefault(200) > 0, $"no value was stored and read: {answers}");
        Assert.True(
            _answers.GetValueOrDefault(503) + _answers.GetValueOrDefault(504) > Callers,
            $"the ring was not overloaded: {answers}");
        _ring.SlowDisks(TimeSpan.Zero);
        await WriteThroughEachNode();
    }

    public void Dispose() => _ring.Dispose();

    private async Task WriteThroughEachNode()
    {
        foreach (var node in _ring.Nodes)
        {
            using var client = new KvClient(node.Url);
            await Eventually.Holds(async () => (await client.Put("k", "v", "ack=3")).IsSuccess, $"{node.Name} writes");
        }
    }

    private async Task Call(int caller, CancellationToken end)
    {
        using var client = new KvClient(_ring[caller % _ring.Nodes.Count].Url);
        while (!end.IsCancellationRequested)
        {
            Count(await client.Put($"k{caller}", Value));
            Count(await client.Get($"k{caller}"));
        }

        void Count(Answer answer) => _answers.AddOrUpdate((int?)answer.Status ?? 0, 1, (_, count) => count + 1);
    }

    /// <returns>The first probe that has failed; null if none has.</returns>
    private static async Task<string?> ProbeUntil(Task end, Node node)
    {
        var clock = Stopwatch.StartNew();
        using var client = new KvClient(node.Url);
        using var period = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        while (!end.IsCompleted && await period.WaitForNextTickAsync())
        {
            foreach (var probe in Probes)
            {
                if (await client.Call(HttpMethod.Get, probe) is { IsSuccess: false } answer)
                    return $"at {clock.Elapsed.TotalSeconds:F0} s, {probe} of {node.Name} said {answer}";
            }
        }

        return null;
    }
}
