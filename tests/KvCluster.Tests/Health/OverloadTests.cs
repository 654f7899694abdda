using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace KvCluster.Tests.Health;

[Needs(Need.SlowDisks)]
public sealed class OverloadTests(ITestOutputHelper output) : IDisposable
{
    private const int Callers = 600;

    /// <summary>By default, the time within which a node promises to report a fault of its storage.</summary>
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(LongRun.Number("KV_OVERLOAD_SECONDS", 30));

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

    private string Answers => string.Join(", ", _answers.Select(one => $"{one.Value} times {one.Key}").Order());

    [Fact]
    public async Task A_lasting_overload_leaves_all_nodes_ready()
    {
        await _ring.StartStopped();
        await WriteThroughEachNode();

        // However fast the machine is, the callers then have several deadlines' worth of values in flight.
        _ring.SlowDisks(TimeSpan.FromMilliseconds(300));
        var overload = Overload();
        var failedProbes = await Task.WhenAll(_ring.Nodes.Select(node => ProbeUntil(overload, node)));
        await overload;

        output.WriteLine(Answers);
        Assert.True(Array.TrueForAll(failedProbes, probe => probe is null), string.Join('\n', failedProbes));
        _ring.SlowDisks(TimeSpan.Zero);
        await WriteThroughEachNode();
    }

    [Fact]
    public async Task The_report_warns_of_an_overload_and_names_its_client_until_it_ends()
    {
        await _ring.StartStopped();
        await WriteThroughEachNode();
        using var client = new RawClient(_ring[0].Url);
        using var end = new CancellationTokenSource();

        _ring.SlowDisks(TimeSpan.FromMilliseconds(300));
        var callers = Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => Call(caller, end.Token)));
        try
        {
            await Shows("/v0/cluster?brief=1", @"overloaded: [^""]* client is \S*127\.0\.0\.1\S* with 100 %");
            await Shows("/metrics", @"\nkv_admission_refusals_total [1-9]");
            await Shows("/metrics", @"\nkv_admission_window_bytes\{window=""writes""\} [1-9]");
        }
        finally
        {
            await end.CancelAsync();
            await callers;
        }

        await Shows("/v0/cluster?brief=1", "^(?!.*overloaded).*healthy");

        Task Shows(string path, string pattern) => Eventually.Holds(
            () => client.Call(HttpMethod.Get, path), answer => Regex.IsMatch(answer.Body, pattern),
            $"{path} matches {pattern}", Eventually.Patience, everyMs: 250);
    }

    public void Dispose() => _ring.Dispose();

    /// <summary>Goes on beyond its length until the answers show both service and overload.</summary>
    private async Task Overload()
    {
        using var end = new CancellationTokenSource();
        var clock = Stopwatch.StartNew();
        var callers = Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => Call(caller, end.Token)));
        try
        {
            await Eventually.Holds(
                () => Task.FromResult(Answers),
                _ => clock.Elapsed >= Length && Seen(200) > 0 && Seen(503) + Seen(504) > Callers,
                "the ring serves and is overloaded", Length + Eventually.Patience, everyMs: 250);
        }
        finally
        {
            await end.CancelAsync();
            await callers;
        }

        int Seen(int status) => _answers.GetValueOrDefault(status);
    }

    private async Task WriteThroughEachNode()
    {
        foreach (var node in _ring.Nodes)
        {
            using var client = new RawClient(node.Url);
            await Eventually.Holds(async () => (await client.Put("k", "v", "ack=3")).IsSuccess, $"{node.Name} writes");
        }
    }

    private async Task Call(int caller, CancellationToken end)
    {
        using var client = new RawClient(_ring[caller % _ring.Nodes.Count].Url);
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
        using var client = new RawClient(node.Url);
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
