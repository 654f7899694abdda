using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Transactions;

public sealed class TransactionLimitTests : IAsyncLifetime
{
    private const int Mebibyte = 1 << 20;

    /// <summary>
    /// The admitted transactions that write the same 32 keys: the first four, and a window full of the crowd.
    /// </summary>
    private const int LargeOnesAdmitted = 4 + 58;

    private static readonly TransactionRefused Refused = new(0, null, 2, 3);

    private readonly MemoryBudget _budget = new(32 * Mebibyte);
    private readonly FakeTimeProvider _time = new();
    private readonly List<RawClient> _clients = [];
    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync(
        Listener.Settings with { TimeProvider = _time, MinDataRate = 0 }, node => node with { Memory = _budget });

    public async Task DisposeAsync()
    {
        _clients.ForEach(client => client.Dispose());
        await _listener.DisposeAsync();
    }

    [Fact]
    public async Task A_crowd_of_large_transactions_waits_at_its_own_expense_while_plain_requests_go_on()
    {
        await HoldAsync<TransactionRequest>(LargeOnesAdmitted, Transaction(Batch.Puts(32)));
        var late = _listener.TransactAsync(Batch.Puts(32));
        await _listener.WaitingAsync(1);
        Assert.Equal(201, (await _listener.SendAsync("PUT", "/v0/entity?id=k0", "v", "If-None-Match: *")).Status);
        Assert.Equal(201, (await _listener.SendAsync("POST", "/v0/view")).Status);

        _time.Advance(TimeSpan.FromSeconds(3));
        _listener.Front.Answer = _ => Refused;
        Release(Refused);

        Assert.Equal(412, (await late).Status);
        Assert.Equal(TimeSpan.FromSeconds(7), _listener.Front.Requests.Last().Timeout);
    }

    [Fact]
    public async Task A_crowd_on_some_keys_does_not_hold_up_a_transaction_of_others()
    {
        await HoldAsync<TransactionRequest>(LargeOnesAdmitted, Transaction(Batch.Puts(32)));
        var late = _listener.TransactAsync(Batch.Puts(32));
        await _listener.WaitingAsync(1);
        _listener.Front.Answer = _ => Refused;

        var unrelated = await _listener.TransactAsync(Batch.Of("{'op':'delete','key':'other'}"));

        Assert.Equal((412, false), (unrelated.Status, late.IsCompleted));
        Release(Refused);
        Assert.Equal(412, (await late).Status);
    }

    [Fact]
    public async Task Transactions_that_wait_long_for_their_rivals_leave_the_limits_alone()
    {
        await HoldAsync<TransactionRequest>(200, Transaction(Batch.Puts(2)));
        _time.Advance(TimeSpan.FromSeconds(9));
        Release(Refused);
        foreach (var client in _clients)
            Assert.Equal(412, (await client.ReadAsync()).Status);
        _time.Advance(TimeSpan.FromSeconds(1));

        await HoldAsync<PutEntity>(128, Listener.Request("PUT", "/v0/entity?id=k", "v"));

        Release(new Written(new(1), 2, 3));
    }

    [Fact]
    public async Task When_plain_writes_find_the_node_overloaded_transactions_give_way()
    {
        await HoldAsync<PutEntity>(1, Listener.Request("PUT", "/v0/entity?id=k", "v"));
        _time.Advance(TimeSpan.FromSeconds(2));
        Release(new NotEnoughReplicas(2, 1, 3, true, "late"));
        Assert.Equal(504, (await _clients[0].ReadAsync()).Status);
        await HoldAsync<TransactionRequest>(1, Transaction(Batch.Puts(32)));

        // Half of this timeout is no time to wait.
        var response = await _listener.TransactAsync(Batch.Puts(32), "?timeout=1");

        Assert.Equal(503, response.Status);
        Assert.Contains("the node is overloaded", response.Text);
        Release(Refused);
    }

    [Fact]
    public async Task Committed_results_are_sent_even_without_memory_and_are_charged_until_then()
    {
        var value = Entry.Put(Key.Of("k0"), new(1), new byte[16 * Mebibyte]);
        await HoldAsync<TransactionRequest>(1, Transaction(Batch.Gets(1)));
        Assert.NotEqual(0, _budget.Used);
        using var others = _budget.Lease();
        others.Resize(_budget.MaxLease);

        Release(new Committed([value], 2, 3));

        Assert.Equal(200, (await _clients[0].ReadAsync()).Status);
        Assert.InRange(_budget.Used, 2 * _budget.MaxLease, 2 * _budget.MaxLease + MemoryBudget.SmallLease);
        _clients[0].Reset();
        await Eventually.Holds(() => _budget.Used == _budget.MaxLease, "the memory is returned");
    }

    private static string Transaction(string body) => Batch.Request(body, path: "/v0/transaction");

    /// <summary>Sends a request this many times, and waits until the front has all. It answers none of them.</summary>
    private async Task HoldAsync<T>(int count, string request)
    {
        var front = _listener.Front;
        var store = _listener.Front.Answer;
        front.Answer = one => one is T ? null : store(one);
        for (var i = 0; i < count; i++)
        {
            _clients.Add(await _listener.ConnectAsync());
            await _clients[^1].SendAsync(request);
            await Eventually.Holds(() => front.Requests.Count(one => one is T) > i, $"request {i} has started");
        }
    }

    /// <summary>Requests that have their answer already ignore this one.</summary>
    private void Release(ClientReply reply)
    {
        foreach (var asker in _listener.Front.Askers)
            asker.Tell(reply);
    }
}
