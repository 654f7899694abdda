namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class ExpiryChangeTests(SharedRing ring)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly KvClient _kv = ring.Client;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_expiry_and_the_version_change_and_the_value_stays(bool byDefaultBody)
    {
        var key = $"expire/{byDefaultBody}";
        var kv = byDefaultBody ? new ReleasedDecorator(_kv) : (IKvClient)_kv;
        Assert.Equal(new KvWriteResult(false, null), await kv.TryExpireAsync(key, Day));
        var put = await _kv.PutAsync(key, "v");

        var changed = await kv.TryExpireAsync(key, Day, KvCondition.Version(put));

        var entry = (await _kv.GetAsync(key))!;
        Assert.Equal(("v", true, true), (entry.AsText(), entry.ExpiresAt is not null, entry.Version != put));
        Assert.Equal(
            new KvWriteResult(true, entry.Version) { ExpiresAt = byDefaultBody ? null : entry.ExpiresAt }, changed);
        Assert.Equal(
            new KvWriteResult(false, entry.Version), await kv.TryExpireAsync(key, null, KvCondition.Version(put)));

        Assert.True((await kv.TryExpireAsync(key, null)).IsApplied);
        Assert.Null((await _kv.GetAsync(key))!.ExpiresAt);

        await _kv.DeleteAsync(key);
        Assert.Equal(new KvWriteResult(false, null), await kv.TryExpireAsync(key, Day));
        Assert.Null(await _kv.GetAsync(key));
    }

    [Fact]
    public async Task A_batch_changes_the_expiry_of_the_keys_that_have_a_value()
    {
        await _kv.PutAsync("expire/batch", "v");

        var results = await _kv.BatchAsync(
            [KvOperation.Expire("expire/batch", Day), KvOperation.Expire("expire/none", Day)]);

        Assert.Equal((KvOutcome.Succeeded, KvOutcome.NotFound), (results[0].Outcome, results[1].Outcome));
        Assert.NotNull((await _kv.GetAsync("expire/batch"))!.ExpiresAt);
    }
}
