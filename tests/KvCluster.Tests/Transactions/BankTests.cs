using System.Diagnostics;
using KvTesting.Banking;
using KvTesting.Telemetry;
using Xunit.Abstractions;

namespace KvCluster.Tests.Transactions;

/// <summary><c>KV_BANK_SECONDS=300</c> repeats the faults for this long, on slow and on fast links.</summary>
public sealed class BankTests : IDisposable
{
    private const int Joiner = 5;
    private const int Clients = 12;

    /// <summary>So that one of them always has a node.</summary>
    private const int Auditors = 2;

    private static readonly TimeSpan SlowRoundTrip = TimeSpan.FromMilliseconds(300);

    private readonly Cluster _cluster = new(new RingOptions
    {
        Nodes = Joiner + 1,
        Joiners = 1,
        CanSlowLinks = true,
        JoinsCluster = false,
        // By default a move gives way to the clients, who leave it no CPU time here.
        Settings = ["kv.repair.time-share=1", "kv.storage.background-nice=0"],
    });

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ITestOutputHelper _output;
    private readonly RawClient[] _nodes;
    private BankLoad _load = null!;

    public BankTests(ITestOutputHelper output)
    {
        _output = output;
        _nodes = [.. _cluster.Nodes.Select(node => new RawClient(node.Url))];
    }

    public void Dispose()
    {
        Array.ForEach(_nodes, node => node.Dispose());
        _cluster.Dispose();
    }

    [Fact, Needs(Need.Time), InGate]
    public async Task The_books_add_up_while_nodes_are_paused_and_killed_and_one_joins_and_links_are_slow()
    {
        var bank = new Bank("bank/", Accounts: 32);
        await Task.WhenAll(_cluster.Founders.Select(_cluster.Restart));
        await bank.Open(_nodes[0]);
        await using var load = _load = new BankLoad(bank, _nodes, Clients, Auditors);
        await Progress("all nodes are up");

        await Pause(1);
        await Kill(2);
        await Join();
        await SetLinks(SlowRoundTrip);
        var end = _clock.Elapsed + TimeSpan.FromSeconds(LongRun.Number("KV_BANK_SECONDS", 0));
        for (var round = 0; _clock.Elapsed < end; round++)
        {
            await Kill(round % _nodes.Length);
            await Pause((round + 3) % _nodes.Length);
            await SetLinks(round % 3 == 2 ? SlowRoundTrip : TimeSpan.Zero);
        }

        _cluster.SlowLinks(TimeSpan.Zero);
        await load.StopAndCheck();
        await Eventually.Holds(BusySlots, busy => busy == 0, "no slot is busy", Eventually.Patience, everyMs: 200);
    }

    /// <summary>Waits for more transfers and audits than can have been under way when the phase began.</summary>
    private async Task Progress(string phase)
    {
        _output.WriteLine($"{_clock.Elapsed.TotalSeconds:F0} s: {phase}; so far {_load}");
        await _load.WaitForProgress(Clients + 3, Auditors + 1);
    }

    private Task Serves(int node) =>
        Task.WhenAll(Progress($"{_cluster[node].Name} serves"), _load.WaitForTransferThrough(node));

    private async Task Pause(int node)
    {
        _cluster[node].Pause();
        try
        {
            await Progress($"{_cluster[node].Name} is paused");
        }
        finally
        {
            _cluster[node].Resume();
        }

        await Serves(node);
    }

    private async Task Kill(int node)
    {
        await _cluster[node].Kill();
        await Progress($"{_cluster[node].Name} is dead");
        await _cluster.Restart(_cluster[node]);
        await Serves(node);
    }

    private async Task Join()
    {
        // A joiner is ready only once it has its data, which under load may take longer than a start may.
        _cluster.Launch(_cluster[Joiner]);
        await Progress("a node joins");
        // A report asks every node, so polling at full speed would slow the move down.
        await Eventually.Holds(
            () => _nodes[0].Call(HttpMethod.Get, "/v0/cluster"), HasAllMembers, "the move ends",
            6 * Eventually.Patience, everyMs: 500);
        await _cluster[Joiner].WaitUntilReady();
        await Serves(Joiner);
    }

    private Task SetLinks(TimeSpan roundTrip)
    {
        _cluster.SlowLinks(roundTrip);
        return Progress($"links add {roundTrip.TotalMilliseconds} ms");
    }

    private bool HasAllMembers(Answer answer) =>
        answer.IsSuccess && JsonNode.Parse(answer.Body) is { } report && !(bool)report["moving"]!
        && report["members"]!.AsArray().Count(member => (string?)member!["place"] == "member") == _nodes.Length;

    private async Task<double> BusySlots()
    {
        var scrapes = await Task.WhenAll(_nodes.Select(node => node.Call(HttpMethod.Get, "/metrics")));
        return scrapes.Sum(scrape => ExposedMetrics.Parse(scrape.Body).Samples["kv_transaction_slots_busy"]);
    }
}
