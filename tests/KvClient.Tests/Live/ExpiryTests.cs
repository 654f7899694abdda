namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class ExpiryTests(SharedRing ring)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task Updates_keep_the_expiry_exactly_and_return_it()
    {
        var created = (await _kv.UpdateAsync("exact", _ => [], Day))!.ExpiresAt;

        for (var i = 0; i < 10; i++)
            Assert.Equal(created, (await _kv.UpdateAsync("exact", _ => [1]))!.ExpiresAt);

        Assert.Equal(Assert.NotNull(created), (await _kv.GetAsync("exact"))!.ExpiresAt);
    }

    [Fact]
    public async Task A_rate_limit_counts_each_call_and_ends_when_its_first_call_said()
    {
        var counts = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => Count(Day)));
        var end = (await _kv.GetAsync("limit"))!.ExpiresAt;

        Assert.Equal(["1", "2", "3", "4", "5"], counts.Order());
        Assert.Equal("6", await Count(2 * Day));
        Assert.Equal(Assert.NotNull(end), (await _kv.GetAsync("limit"))!.ExpiresAt);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => Count(TimeSpan.Zero));
        await Assert.ThrowsAsync<InvalidOperationException>(() => _kv.AddOrUpdateAsync("limit", [], Day, _ => null!));

        Task<string> Count(TimeSpan ttl) => _kv.AddOrUpdateTextAsync("limit", "1", ttl, n => $"{int.Parse(n) + 1}");
    }
}
