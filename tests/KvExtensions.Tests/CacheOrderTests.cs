using System.Buffers;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;

namespace KvExtensions.Tests;

/// <summary>Calls on one key that overlap. A null value stands for no entry.</summary>
public sealed class CacheOrderTests : IDisposable
{
    private readonly HeldCache _app = new();

    private HeldStore Store => _app.Store;

    public void Dispose() => _app.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Each_read_sees_the_write_before_it_although_nothing_is_awaited(bool knowsTimely)
    {
        Store.KnowsTimely = knowsTimely;
        var random = new Random(7);
        var release = Store.HoldNextWrite();
        List<Task> writes = [_app.Write("first")];
        List<(string? Expected, Task<string?> Read)> reads = [("first", _app.Read())];
        string? last = null;
        for (var step = 0; step < 500; step++)
        {
            if (step == 100)
                release.SetResult();
            last = random.Next(3) == 0 ? null : $"{step}";
            writes.Add(_app.Write(last));
            if (random.Next(2) == 0)
                reads.Add((last, _app.Read()));
        }

        await Task.WhenAll(writes);
        foreach (var (expected, read) in reads)
            Assert.Equal(expected, await read);
        Assert.Equal(last, await _app.Read());
    }

    [Fact]
    public async Task Of_the_writes_that_wait_only_the_last_is_sent()
    {
        var release = Store.HoldNextWrite();
        Task[] writes = [.. Enumerable.Range(0, 100).Select(number => _app.Write($"{number}"))];
        release.SetResult();
        await Task.WhenAll(writes);

        Assert.Equal((2, 0), (Store.Writes, Store.Reads));
        Assert.Equal("99", await _app.Read());
    }

    [Fact]
    public async Task Reads_run_side_by_side_and_a_later_write_waits_for_them()
    {
        await _app.Write("old");
        var release = new TaskCompletionSource();
        Store.BeforeRead = () => release.Task;
        Task<string?>[] reads = [.. Enumerable.Range(0, 10).Select(_ => _app.Read())];
        var write = _app.Write("new");
        Assert.Equal((10, 1), (Store.Reads, Store.Writes));

        release.SetResult();
        await write;
        Assert.All(await Task.WhenAll(reads), value => Assert.Equal("old", value));
    }

    [Fact]
    public async Task A_Remove_that_is_called_while_a_Set_still_copies_its_value_comes_after_it()
    {
        Task? removal = null;
        using var value = new WatchedByte(() => removal ??= _app.Write(null));

        await ((IBufferDistributedCache)_app.Cache).SetAsync("k", new ReadOnlySequence<byte>(value.Memory), new());
        await removal!;

        Assert.Null(await _app.Read());
    }

    [Fact]
    public async Task A_buffer_may_be_reused_while_its_write_waits()
    {
        var release = Store.HoldNextWrite();
        var buffer = new byte[] { 1 };
        var first = _app.Write("first");
        var second = ((IBufferDistributedCache)_app.Cache).SetAsync("k", new ReadOnlySequence<byte>(buffer), new());
        buffer[0] = 2;
        release.SetResult();
        await first;
        await second;

        Assert.Equal(new byte[] { 1 }, await _app.Cache.GetAsync("k"));
    }

    [Fact]
    public async Task A_cancelled_write_does_not_overtake_the_next()
    {
        using var cancel = new CancellationTokenSource();
        var release = Store.HoldNextWrite();
        var cancelled = _app.Cache.SetStringAsync("k", "old", cancel.Token);
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        var next = _app.Write("new");
        release.SetResult();
        await next;

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _app.Cache.RemoveAsync("k", cancel.Token));
        Assert.Equal("new", await _app.Read());
    }

    [Fact]
    public async Task Caches_with_one_client_share_the_order()
    {
        using var other = new HeldCache(Store);
        var release = Store.HoldNextWrite();
        Task[] writes = [_app.Write("old"), other.Write(null)];
        release.SetResult();
        await Task.WhenAll(writes);

        Assert.Null(await _app.Read());
    }

    [Fact]
    public async Task A_read_behind_a_stuck_write_gives_up_and_holds_nothing_back()
    {
        var release = Store.HoldNextWrite();
        var stuck = _app.Write("old");
        var read = _app.Read();
        var next = _app.Write("new");
        var later = _app.Read();
        _app.Time.Advance(TimeSpan.FromSeconds(6));
        await Assert.ThrowsAsync<KvUnavailableException>(() => read);
        await Assert.ThrowsAsync<KvUnavailableException>(() => later);

        release.SetResult();
        await Task.WhenAll(stuck, next);
        Assert.Equal("new", await _app.Read());
    }

    [Theory]
    [InlineData("new")]
    [InlineData(null)]
    public async Task Under_HybridCache_a_change_right_after_a_fill_holds(string? value)
    {
        var hybrid = _app.Services.GetRequiredService<HybridCache>();
        var release = Store.HoldNextWrite();
        await hybrid.GetOrCreateAsync("k", _ => new ValueTask<string>("old"));
        await Eventually.Holds(() => Store.Writes == 1, "the fill's write begins");
        var change = value is null ? hybrid.RemoveAsync("k") : hybrid.SetAsync("k", value);
        release.SetResult();
        await change;

        using var other = new HeldCache(Store);
        var found = await other.Services.GetRequiredService<HybridCache>()
            .GetOrCreateAsync("k", _ => new ValueTask<string>("miss"));
        Assert.Equal(value ?? "miss", found);
    }

    private sealed class WatchedByte(Action onRead) : MemoryManager<byte>
    {
        public override Memory<byte> Memory => CreateMemory(1);

        public override Span<byte> GetSpan()
        {
            onRead();
            return new byte[1];
        }

        public override MemoryHandle Pin(int elementIndex = 0) => throw new NotSupportedException();

        public override void Unpin() => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
        }
    }
}
