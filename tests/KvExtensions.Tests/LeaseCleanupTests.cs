using Microsoft.Extensions.Time.Testing;

namespace KvExtensions.Tests;

/// <summary>The client's leases within an application. They last an hour, so no key here expires.</summary>
[Collection(nameof(SharedRing))]
public sealed class LeaseCleanupTests(SharedRing ring) : IDisposable
{
    private static readonly KvLeaseOptions Hour = new() { Duration = TimeSpan.FromHours(1) };

    private readonly string _key = SharedRing.NewPrefix() + "lock";
    private readonly Application _app = new(ring.Configure, _ => { });
    private readonly CancellationTokenSource _caller = new();

    public void Dispose() => _app.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_cancelled_acquisition_takes_its_write_back(bool closesClient)
    {
        _app.Wire.LoseNextAnswer(async () =>
        {
            await _caller.CancelAsync();
            if (closesClient)
                _app.Dispose();
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Acquire());
        await UntilFree();
    }

    [Fact]
    public async Task A_write_that_arrives_after_its_contender_has_gone_is_taken_back()
    {
        var write = _app.Wire.LoseNextWrite(_caller.CancelAsync);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Acquire());

        await Deliver(await write);
        await UntilFree();
    }

    [Fact]
    public async Task A_write_that_arrives_after_the_release_is_taken_back()
    {
        var write = _app.Wire.LoseNextWrite();
        await (await Acquire()).ReleaseAsync();

        await Deliver(await write);
        await UntilFree();
    }

    [Fact]
    public async Task A_cancelled_release_and_many_disposals_delete_once_though_a_callback_throws()
    {
        var lease = await Acquire();
        lease.Lost.Register(() => throw new InvalidOperationException("A bug."));

        _ = lease.ReleaseAsync(new(canceled: true));
        await Parallel.ForAsync(0, 8, (_, _) => lease.DisposeAsync());

        Assert.Null(await ring.Client.GetAsync(_key));
        Assert.Equal(2, _app.Wire.Writes);
        Assert.Single(_app.Log, line => line.Contains("callback"));
    }

    [Fact]
    public async Task A_callback_that_blocks_keeps_the_key_only_for_the_margin()
    {
        var lease = await Acquire(new() { Duration = Hour.Duration, SafetyMargin = TimeSpan.FromSeconds(1) });
        lease.Lost.Register(() => _caller.Token.WaitHandle.WaitOne());

        await lease.DisposeAsync().AsTask().WaitAsync(Eventually.Patience);

        await UntilFree();
        await _caller.CancelAsync();
    }

    [Fact]
    public async Task Disposing_does_not_wait_out_a_long_margin_and_the_key_stays_until_the_callback_ends()
    {
        var lease = await Acquire();
        lease.Lost.Register(() => _caller.Token.WaitHandle.WaitOne());

        await lease.DisposeAsync().AsTask().WaitAsync(Eventually.Patience);

        Assert.NotNull(await ring.Client.GetAsync(_key));
        await _caller.CancelAsync();
        await UntilFree();
    }

    [Fact]
    public async Task A_callback_may_wait_for_the_release()
    {
        var lease = await Acquire();
        lease.Lost.Register(() => lease.ReleaseAsync().GetAwaiter().GetResult());

        await lease.ReleaseAsync().WaitAsync(Eventually.Patience);

        Assert.Null(await ring.Client.GetAsync(_key));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lease_that_outlives_its_client_keeps_its_key_until_it_is_disposed_of(bool inContainer)
    {
        using var own = new KvClient(ring.Options());
        var lease = await (inContainer ? Acquire() : own.AcquireLeaseAsync(_key, Hour));
        lease.Lost.Register(() => throw new InvalidOperationException("A bug."));

        own.Dispose();
        _app.Dispose();

        Assert.True(lease.Lost.IsCancellationRequested);
        Assert.NotNull(await ring.Client.GetAsync(_key));
        await lease.DisposeAsync();
        Assert.Null(await ring.Client.GetAsync(_key));
    }

    [Fact]
    public async Task A_lost_lease_frees_its_key_when_the_margin_is_over()
    {
        var rest = TimeSpan.FromSeconds(59);
        var time = new WatchedTime(rest);
        using var app = With(options => options.TimeProvider = time);
        var lease = await app.Get<KvClient>().AcquireLeaseAsync(_key, Hour);
        lease.Lost.Register(() => throw new InvalidOperationException("A bug, on the timer's thread."));

        time.Advance(Hour.Duration - rest);
        Assert.False(lease.IsHeld);
        await Eventually.Holds(() => app.Log.Any(line => line.Contains("is lost")), "the loss is logged");
        Assert.NotNull(await ring.Client.GetAsync(_key));

        await Eventually.Holds(() => time.HasTimer, "a timer runs for the rest of the margin");
        time.Advance(rest);
        await UntilFree();
    }

    [Fact]
    public async Task A_release_during_an_outage_is_made_up_for()
    {
        await (await Acquire()).ReleaseAsync();
        using var app = With(options => options.Timeout = options.AttemptTimeout = TimeSpan.FromSeconds(6));
        var lease = await app.Get<KvClient>().AcquireLeaseAsync(_key, Hour);
        app.Wire.Always = (_, _) => throw new IOException("The ring is down");

        await lease.DisposeAsync();
        await Assert.ThrowsAsync<KvUnavailableException>(() => lease.ReleaseAsync());

        app.Wire.Always = null;
        await UntilFree();
    }

    private Application With(Action<KvClientOptions> change) => new(ring.Configure + change, _ => { });

    private Task<KvLease> Acquire(KvLeaseOptions? options = null) =>
        _app.Get<KvClient>().AcquireLeaseAsync(_key, options ?? Hour, _caller.Token);

    private async Task Deliver(HttpRequestMessage write)
    {
        var value = await write.Content!.ReadAsByteArrayAsync();
        Assert.True((await ring.Client.TryPutAsync(_key, value, KvCondition.Absent)).IsApplied);
    }

    private Task UntilFree() =>
        Eventually.Holds(async () => await ring.Client.GetAsync(_key) is null, "the key is free");

    /// <summary>Tells when a timer was set for this long. An advance just before that would not count for it.</summary>
    private sealed class WatchedTime(TimeSpan awaited) : FakeTimeProvider
    {
        private volatile bool _hasTimer;

        public bool HasTimer => _hasTimer;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            if (dueTime == awaited)
                _hasTimer = true;
            return timer;
        }
    }
}
