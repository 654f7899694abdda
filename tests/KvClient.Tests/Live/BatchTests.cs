namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class BatchTests(SharedRing ring)
{
    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task More_operations_than_a_request_holds_are_written_and_listed()
    {
        List<string> keys = [.. Enumerable.Range(0, 1200).Select(i => $"many/{i:d4}")];

        var results = await _kv.BatchAsync(keys.Select(key => KvOperation.Put(key, key)));

        Assert.Equal(keys, results.Where(each => each.Outcome == KvOutcome.Succeeded).Select(each => each.Key));
        Assert.Equal(keys, await _kv.ListAsync("many/").Select(entry => entry.AsText()).ToListAsync());
        Assert.Equal(1, await _kv.ListKeysAsync("many/", after: keys[^2]).CountAsync());
        Assert.Empty(await _kv.BatchAsync([]));
    }

    [Fact]
    public async Task Operations_on_one_key_run_in_their_order()
    {
        var results = await _kv.BatchAsync(
        [
            KvOperation.Put("order", "1"), KvOperation.Put("order", "2", TimeSpan.FromHours(1)),
            KvOperation.Put("order", "3", condition: KvCondition.Absent), KvOperation.Get("order"),
            KvOperation.Delete("order"), KvOperation.Get("order"),
        ]);

        Assert.Equal(
            "Succeeded Succeeded ConditionFailed Succeeded Succeeded NotFound",
            string.Join(' ', results.Select(result => result.Outcome)));
        Assert.Equal(("2", results[1].Version), (results[3].Entry!.AsText(), results[2].Version));
        Assert.NotNull(results[3].Entry!.ExpiresAt);
    }

    [Fact]
    public async Task Large_values_pass_and_one_past_the_limit_fails_alone()
    {
        List<string> keys = [.. Enumerable.Range(0, 8).Select(i => $"large/{i}")];

        var written = await _kv.BatchAsync(keys
            .Select(key => KvOperation.Put(key, new byte[1 << 20]))
            .Prepend(KvOperation.Put("large/x", new byte[2 << 20])));
        var read = await _kv.BatchAsync(keys.Select(KvOperation.Get));

        Assert.Equal("value-too-large", Assert.Single(written, each => each.Error is not null).Error!.ProblemType);
        Assert.All(read, result => Assert.Equal(1 << 20, result.Entry?.Value.Length));
    }

    [Fact]
    public async Task A_client_whose_clock_is_behind_learns_when_its_batches_expire_on_the_nodes()
    {
        var options = ring.Options();
        options.TimeProvider = new Yesterday();
        using var kv = new KvClient(options);

        var result = Assert.Single(await kv.BatchAsync([KvOperation.Put("behind", "v")]));

        Assert.Equal(KvOutcome.Succeeded, result.Outcome);
    }

    private sealed class Yesterday : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(-1);
    }
}
