namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class IncrementTests(SharedRing ring)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task Concurrent_increments_each_get_their_own_sum_and_keep_the_first_expiry()
    {
        Assert.Equal(1, await _kv.IncrementAsync("count/crowd", ttl: Day));
        var end = (await _kv.GetAsync("count/crowd"))!.ExpiresAt;

        var sums = await Task.WhenAll(
            Enumerable.Range(0, 100).Select(_ => _kv.IncrementAsync("count/crowd", ttl: 2 * Day)));

        Assert.Equal(Enumerable.Range(2, 100), sums.Select(sum => (int)sum).Order());
        Assert.Equal("101", await _kv.GetTextAsync("count/crowd"));
        Assert.Equal(Assert.NotNull(end), (await _kv.GetAsync("count/crowd"))!.ExpiresAt);
    }

    [Theory]
    [InlineData("text", 1, "not-a-counter")]
    [InlineData("9223372036854775807", 1, "counter-overflow")]
    [InlineData("-1", long.MinValue, "counter-overflow")]
    public async Task A_refused_increment_leaves_the_value(string value, long by, string problem)
    {
        var key = $"count/{value}";
        var version = await _kv.PutAsync(key, value);

        var error = await Assert.ThrowsAsync<KvRefusedException>(() => _kv.IncrementAsync(key, by));

        Assert.Equal((problem, version), (error.ProblemType, (await _kv.GetAsync(key))!.Version));
    }

    [Fact]
    public async Task A_crowd_takes_exactly_the_stock()
    {
        Assert.Equal(new KvIncrementResult(false, 0), await _kv.TryIncrementAsync("count/stock", -1, min: 0));
        Assert.Null(await _kv.GetAsync("count/stock"));
        await _kv.PutAsync("count/stock", "61");

        var results = await Task.WhenAll(
            Enumerable.Range(0, 60).Select(_ => _kv.TryIncrementAsync("count/stock", -2, min: 0)));

        Assert.Equal(30, results.Count(result => result.IsApplied));
        Assert.All(results.Where(result => !result.IsApplied), result => Assert.Equal(1, result.Counter));
        Assert.Equal("1", await _kv.GetTextAsync("count/stock"));
    }

    [Fact]
    public async Task A_batch_tells_a_bound_from_a_failure()
    {
        long[] amounts = [2, 2, 1];

        var results = await _kv.BatchAsync(amounts.Select(by => KvOperation.TryIncrement("count/quota", by, max: 3)));

        Assert.Equal(
            "Succeeded 2, ConditionFailed 2, Succeeded 3",
            string.Join(", ", results.Select(result => $"{result.Outcome} {result.Counter}")));
    }

    [Fact]
    public async Task A_batch_counts_in_order_with_all_64_bits_and_goes_on_after_an_overflow()
    {
        long[] amounts = [long.MaxValue, 1, -1, long.MinValue];

        var results = await _kv.BatchAsync(amounts.Select(by => KvOperation.Increment("count/batch", by, Day)));

        Assert.Equal([long.MaxValue, null, long.MaxValue - 1, -2], results.Select(result => result.Counter));
        Assert.Equal((KvOutcome.Failed, "counter-overflow"), (results[1].Outcome, results[1].Error?.ProblemType));
        var entry = await _kv.GetAsync("count/batch");
        Assert.Equal(entry!.Version, results[^1].Version);
        Assert.NotNull(entry.ExpiresAt);
    }
}
