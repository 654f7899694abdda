namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class LeaseTests(SharedRing ring)
{
    internal static readonly KvLeaseOptions Lasting =
        new() { Duration = TimeSpan.FromMinutes(5), RenewInterval = TimeSpan.FromMilliseconds(50) };

    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task A_dead_holder_s_lease_expires()
    {
        using var dying = new KvClient(ring.Options());
        var first = await dying.AcquireLeaseAsync("lease/dead", new() { Duration = TimeSpan.FromSeconds(3) });

        dying.Dispose();

        await using var second = await _kv.AcquireLeaseAsync("lease/dead", Lasting).WaitAsync(Clients.Patience);
        Assert.True(first.Lost.IsCancellationRequested);
    }
}
