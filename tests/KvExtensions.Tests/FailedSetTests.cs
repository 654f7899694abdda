namespace KvExtensions.Tests;

public sealed class FailedSetTests : IDisposable
{
    private readonly HeldCache _app = new();

    private HeldStore Store => _app.Store;

    public void Dispose() => _app.Dispose();

    [Fact]
    public async Task A_set_that_is_not_stored_removes_the_old_value_and_throws()
    {
        await _app.Write("old");
        Store.BeforeWrite = value => value is null ? Task.CompletedTask : Fail();

        await Assert.ThrowsAsync<KvUnavailableException>(() => _app.Write("new"));
        Assert.Null(await Store.Client.GetAsync("cache/k"));
    }

    [Fact]
    public async Task A_set_that_has_already_expired_removes_the_old_value_and_throws()
    {
        await _app.Write("old");

        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(
            () => _app.Cache.SetAsync("k", [1], new() { AbsoluteExpiration = _app.Time.GetUtcNow() }));
        Assert.Null(await Store.Client.GetAsync("cache/k"));
    }

    [Fact]
    public async Task A_set_that_fails_does_not_fail_the_writes_that_it_has_replaced()
    {
        var release = Store.HoldNextWrite();
        var (first, replaced, failing) = (_app.Write("first"), _app.Write("second"), _app.Write("third"));
        Store.BeforeWrite = value => value is null ? Task.CompletedTask : Fail();
        release.SetResult();

        await Task.WhenAll(first, replaced);
        await Assert.ThrowsAsync<KvUnavailableException>(() => failing);
        Assert.Null(await _app.Read());
    }

    [Theory]
    [InlineData("new")]
    [InlineData(null)]
    public async Task An_entry_that_cannot_be_removed_is_a_miss_until_anybody_replaces_it(string? value)
    {
        using var elsewhere = new HeldCache();
        await elsewhere.Write("later");
        var later = (await elsewhere.Store.Client.GetAsync("cache/k"))!.Value;
        await _app.Write("old");
        Store.BeforeWrite = _ => Fail();
        await Assert.ThrowsAsync<KvUnavailableException>(() => _app.Write(value));

        Assert.Null(await _app.Read());
        Assert.Null(await _app.Read());
        Assert.Contains(_app.Services.GetFakeLogCollector().GetSnapshot(), line => line.Id.Id == 4104);
        Store.BeforeWrite = _ => Task.CompletedTask;
        await Store.Client.TryPutAsync("cache/k", later, KvCondition.Present);
        Assert.Equal("later", await _app.Read());
    }

    private static Task Fail() => Task.FromException(new KvUnavailableException("The disk is full."));
}
