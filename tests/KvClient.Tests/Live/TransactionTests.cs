namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class TransactionTests(SharedRing ring)
{
    private readonly KvClient _kv = ring.Client;

    [Fact]
    public async Task All_operations_apply_and_each_has_its_result()
    {
        var state = await _kv.PutAsync("whole/state", "open");
        var draft = await _kv.PutAsync("whole/draft", "menu");
        await _kv.PutAsync("whole/name", "shop");

        var result = await _kv.TransactAsync(
        [
            KvOperation.Check("whole/state", KvCondition.Value("open")),
            KvOperation.Check("whole/closed", KvCondition.Absent),
            KvOperation.Delete("whole/draft", KvCondition.Version(draft)),
            KvOperation.Put("whole/menu", "menu", TimeSpan.FromHours(1), KvCondition.Absent),
            KvOperation.Get("whole/name", KvCondition.Present), KvOperation.Get("whole/none"),
        ]);

        Assert.Equal(
            "Succeeded Succeeded Succeeded Succeeded Succeeded NotFound",
            string.Join(' ', result.Results.Select(each => each.Outcome)));
        Assert.Equal(state, result.Results[0].Version);
        Assert.Equal("shop", result.Results[4].Entry!.AsText());
        var menu = (await _kv.GetAsync("whole/menu"))!;
        Assert.Equal(menu.Version, result.Results[3].Version);
        Assert.NotNull(menu.ExpiresAt);
        Assert.Null(await _kv.GetAsync("whole/draft"));
    }

    [Fact]
    public async Task A_false_condition_is_named_and_nothing_is_written()
    {
        var version = await _kv.PutAsync("none/state", "closed");

        var result = await _kv.TransactAsync(
            [KvOperation.Put("none/menu", "menu"), KvOperation.Delete("none/state", KvCondition.Value("open"))]);

        Assert.Equal(1, result.FailedOperation);
        Assert.Equal(version, result.FoundVersion);
        Assert.Equal(["none/state"], await _kv.ListKeysAsync("none/").Select(key => key.Key).ToListAsync());
    }

    [Fact]
    public async Task Rival_transfers_spend_a_balance_exactly_and_need_no_loop()
    {
        await _kv.PutAsync("spent/from", "6");
        KvOperation[] transfer = [KvOperation.Increment("spent/to"), KvOperation.TryIncrement("spent/from", -1, 0)];

        var results = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => _kv.TransactAsync(transfer)));

        var applied = results.Where(result => result.IsApplied).OrderBy(result => result.Results[0].Counter).ToList();
        Assert.Equal(
            "1+5 2+4 3+3 4+2 5+1 6+0",
            string.Join(' ', applied.Select(result => $"{result.Results[0].Counter}+{result.Results[1].Counter}")));
        Assert.Equal(4, results.Count(result => result is { FailedOperation: 1, FoundCounter: 0 }));
        var last = (await _kv.GetAsync("spent/to"))!;
        Assert.Equal("6", last.AsText());
        // A client with this version of an earlier sum could overwrite the later ones unseen.
        Assert.Same(applied[^1], Assert.Single(applied, result => result.Results[0].Version == last.Version));
    }

    [Fact]
    public async Task An_increment_sets_an_expiry_only_on_a_new_counter_and_takes_no_text()
    {
        var hour = TimeSpan.FromHours(1);
        await _kv.PutAsync("sums/text", "tea");
        await _kv.PutAsync("sums/old", "1", hour);
        var expiry = (await _kv.GetAsync("sums/old"))!.ExpiresAt;
        KvOperation[] adds =
            [KvOperation.Increment("sums/old", 1, 2 * hour), KvOperation.Increment("sums/new", 1, hour)];

        var refusal = await Assert.ThrowsAsync<KvRefusedException>(
            () => _kv.TransactAsync([.. adds, KvOperation.Increment("sums/text")]));
        var result = await _kv.TransactAsync(adds);

        Assert.Contains("not-a-counter: operations[2]", refusal.Message);
        Assert.True(result.Results is [{ Counter: 2 }, { Counter: 1 }]);
        Assert.Equal(expiry, (await _kv.GetAsync("sums/old"))!.ExpiresAt);
        Assert.NotNull((await _kv.GetAsync("sums/new"))!.ExpiresAt);
    }

    [Fact]
    public async Task Rival_functions_each_take_one_item_until_none_is_left()
    {
        await _kv.PutAsync("stock/left", "4");

        var taken = await Task.WhenAll(Enumerable.Range(0, 6).Select(buyer => _kv.RunTransactionAsync(async tx =>
        {
            if (await tx.GetManyAsync("stock/left", $"stock/order/{buyer}") is not [{ } stock, null])
                return 0;
            var left = int.Parse(stock.AsText());
            tx.Put($"stock/order/{buyer}", $"{left}", TimeSpan.FromHours(1));
            if (await tx.GetAsync("stock/hold") is null)
                tx.Delete("stock/hold");
            if (left == 1)
                tx.Delete("stock/left");
            else
                tx.Put("stock/left", $"{left - 1}");
            return left;
        })));

        Assert.Equal([0, 0, 1, 2, 3, 4], taken.Order());
        var stored = await _kv.ListAsync("stock/").ToListAsync();
        Assert.Equal(taken.Where(left => left > 0), stored.Select(order => int.Parse(order.AsText())));
        Assert.All(stored, order => Assert.NotNull(order.ExpiresAt));
    }

    [Fact]
    public async Task A_fenced_write_applies_across_renewals_until_another_holds_the_lease()
    {
        await using var first = await _kv.AcquireLeaseAsync("fenced/lease", LeaseTests.Lasting);
        await Eventually.Holds(
            async () => (await _kv.GetAsync("fenced/lease"))!.Version.Value > first.FencingToken, "a renewal");

        var written = await _kv.TryPutFencedAsync("fenced/page", "first", first);

        Assert.True(written.IsApplied && first.IsHeld);
        Assert.Equal((await _kv.GetAsync("fenced/page"))!.Version, written.Version);

        await _kv.DeleteAsync("fenced/lease");
        await first.Lost.Cancelled();
        Assert.False((await _kv.TryPutFencedAsync("fenced/page", "lost", first)).IsApplied);

        // Both holders have this process's name.
        await using var second = await _kv.AcquireLeaseAsync("fenced/lease", LeaseTests.Lasting);
        Assert.False((await _kv.TryPutFencedAsync("fenced/page", "stale", first)).IsApplied);
        Assert.Equal("first", await _kv.GetTextAsync("fenced/page"));
        Assert.True((await _kv.TryPutFencedAsync("fenced/page", "second", second)).IsApplied);
    }
}
