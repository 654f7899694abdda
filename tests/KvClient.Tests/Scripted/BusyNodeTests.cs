using System.Collections.Concurrent;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The client's pauses are skipped, and no other time passes unless a test says so.</summary>
public sealed class BusyNodeTests : IDisposable
{
    private static readonly Reply Busy = Reply.Problem(503, "unavailable", "not-applied", "Retry-After: 1\r\n");

    private readonly ConcurrentQueue<double> _arrivals = new();
    private readonly SkippingClock _time;
    private readonly ScriptedNode[] _nodes;
    private readonly KvClient _kv;
    private volatile bool _skipsPauses = true;
    private Func<Reply> _script = () => Busy;

    public BusyNodeTests()
    {
        // The task of a WaitAsync is generic. Skipping that timeout would make the first survey give up on nodes.
        _time = new(timer => _skipsPauses && timer is { State: Task delay, DueTime.TotalSeconds: < 3.1 }
            && !delay.GetType().IsGenericType);
        _nodes = [new(Answer), new(Answer), new(Answer)];
        _kv = new(new KvClientOptions { TimeProvider = _time }.WithNodes(_nodes.Select(node => node.Url)));
    }

    private double Seconds => (_time.GetUtcNow() - _time.Start).TotalSeconds;

    private double[] Pauses => [.. _arrivals.Zip(_arrivals.Skip(1), (earlier, later) => later - earlier)];

    public void Dispose()
    {
        _kv.Dispose();
        Array.ForEach(_nodes, node => node.Dispose());
    }

    [Fact]
    public async Task A_node_that_is_stopping_costs_no_pause()
    {
        _script = () => _arrivals.Count == 1 ? Busy : Reply.Created(1);

        await _kv.PutAsync("k", "v");

        Assert.Equal([0d], Pauses);
    }

    [Fact]
    public async Task A_call_that_all_nodes_refuse_sends_one_request_after_each_pause()
    {
        await Assert.ThrowsAsync<KvUnavailableException>(() => _kv.PutAsync("k", "v"));

        Assert.InRange(Pauses[1], 0.05, 0.11);
        Assert.All(Pauses[2..], pause => Assert.InRange(pause, 2, 3.01));
        Assert.True(Pauses[2..].DistinctBy(pause => Math.Round(pause, 3)).Count() > 1, "The pauses have no jitter.");
    }

    [Fact]
    public async Task A_refused_call_pauses_before_it_asks_a_node_that_has_refused_other_calls()
    {
        _script = () => _arrivals.Count == 1 ? Busy : Reply.Created(1);

        // Each call is refused by another node, so the third finds none that is not busy.
        for (var call = 0; call < 3; call++)
        {
            _arrivals.Clear();
            await _kv.PutAsync("k", "v");
        }

        Assert.InRange(Assert.Single(Pauses), 1.25, 1.51);
    }

    [Fact]
    public async Task A_write_is_not_sent_so_late_that_its_deadline_would_pass_while_a_node_holds_it()
    {
        _script = () =>
        {
            _time.Advance(TimeSpan.FromSeconds(2));
            return Busy;
        };

        for (var call = 0; call < 20; call++)
            await Assert.ThrowsAsync<KvUnavailableException>(() => _kv.PutAsync("k", "v"));
    }

    [Fact]
    public async Task A_renewal_asks_each_node_at_once_and_again_before_the_lease_ends()
    {
        _script = () => Reply.Created(1);
        var lease = await _kv.AcquireLeaseAsync("lock");
        _arrivals.Clear();
        _script = () =>
        {
            _skipsPauses = _arrivals.Count <= 3;
            return _skipsPauses
                ? Reply.Problem(503, "unavailable", "not-applied", "Retry-After: 60\r\n")
                : Reply.Created(2);
        };

        _time.Advance(TimeSpan.FromSeconds(4));
        await Eventually.Holds(() => _arrivals.Count >= 4, "a renewal after three refusals");

        Assert.Equal([0d, 0d], Pauses[..2]);
        Assert.True(lease.IsHeld);
    }

    private Reply Answer(Received _)
    {
        _arrivals.Enqueue(Seconds);
        return _script();
    }
}
