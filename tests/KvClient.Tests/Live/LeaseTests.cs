namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class LeaseTests(SharedRing ring)
{
    internal static readonly KvLeaseOptions Lasting =
        new() { Duration = TimeSpan.FromMinutes(5), RenewInterval = TimeSpan.FromMilliseconds(50) };

    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task A_waiting_contender_follows_the_holder_with_a_greater_token()
    {
        var first = await _kv.AcquireLeaseAsync("lease/turns", Lasting);
        var waiting = _kv.AcquireLeaseAsync("lease/turns", Lasting);
        Assert.Null(await _kv.TryAcquireLeaseAsync("lease/turns", Lasting));
        Assert.False(waiting.IsCompleted);

        await first.ReleaseAsync();

        await using var second = await waiting.WaitAsync(Clients.Patience);
        Assert.True(second.FencingToken > first.FencingToken);
    }

    [Fact]
    public async Task A_dead_holder_s_lease_expires()
    {
        using var dying = new KvClient(ring.Options());
        var first = await dying.AcquireLeaseAsync("lease/dead", new() { Duration = TimeSpan.FromSeconds(3) });

        dying.Dispose();

        await using var second = await _kv.AcquireLeaseAsync("lease/dead", Lasting).WaitAsync(Clients.Patience);
        Assert.True(first.Lost.IsCancellationRequested);
    }

    [Fact]
    public async Task A_holder_whose_key_was_taken_stops_and_leaves_the_key_alone()
    {
        var lease = await _kv.AcquireLeaseAsync("lease/taken", Lasting);

        await _kv.PutAsync("lease/taken", "an operator");

        await lease.Lost.Cancelled();
        await lease.ReleaseAsync();
        Assert.Equal("an operator", await _kv.GetTextAsync("lease/taken"));
    }
}
