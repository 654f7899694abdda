namespace Akka.Kv.Client.Tests.Live;

/// <summary>The leases last an hour, so no turn here comes by expiry.</summary>
[Collection(nameof(SharedRing))]
public sealed class LeaseTurnTests(SharedRing ring)
{
    private static readonly KvLeaseOptions Hour = new() { Duration = TimeSpan.FromHours(1) };

    private readonly string _key = $"turns/{Guid.NewGuid():N}";
    private readonly KvClient _kv = ring.Client;

    public enum Eagerness
    {
        Waits,
        Tries,
        TakesNewClients,
    }

    private string NoteKey => _key + "~next-in-line";

    [Theory]
    [InlineData(1, Eagerness.Waits, 0)]
    [InlineData(1, Eagerness.TakesNewClients, 0)]
    [InlineData(2, Eagerness.Tries, 0)]
    [InlineData(2, Eagerness.Waits, 300)]
    [InlineData(2, Eagerness.Tries, 300)]
    public async Task Eager_workers_let_each_waiter_in(int workers, Eagerness eagerness, int roundTrip)
    {
        using var http = new HttpClient(new Distance(TimeSpan.FromMilliseconds(roundTrip)));
        using var distant = new KvClient(ring.Options(), http);
        var tokens = new List<ulong>();
        var holders = 0;
        var isOver = false;
        var working = Task.WhenAll(Enumerable.Range(0, workers).Select(_ => Work()));
        await Eventually.Holds(() => tokens.Count > 2, "the workers take turns");

        var waiting = Task.WhenAll(Enumerable.Range(0, 2)
            .Select(async _ => await Hold(await distant.AcquireLeaseAsync(_key, Hour))));
        try
        {
            await waiting.WaitAsync(Clients.Patience);
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }

        await working.WaitAsync(Clients.Patience);
        Assert.Equal(tokens.Distinct().Order(), tokens);

        async Task Work()
        {
            while (!Volatile.Read(ref isOver))
            {
                using var own = eagerness == Eagerness.TakesNewClients ? new KvClient(ring.Options()) : null;
                var lease = eagerness == Eagerness.Tries
                    ? await _kv.TryAcquireLeaseAsync(_key, Hour)
                    : await (own ?? _kv).AcquireLeaseAsync(_key, Hour);
                if (lease is not null)
                    await Hold(lease);
            }
        }

        async Task Hold(KvLease lease)
        {
            Assert.Equal(1, Interlocked.Increment(ref holders));
            tokens.Add(lease.FencingToken);
            Assert.NotNull(await _kv.GetAsync(_key));
            Interlocked.Decrement(ref holders);
            await lease.ReleaseAsync();
        }
    }

    [Fact]
    public async Task A_client_that_keeps_trying_gets_its_turn_and_leaves_no_key_behind()
    {
        using var patient = new KvClient(ring.Options());
        await PassOverUntilRefused(patient);

        var lease = await patient.TryAcquireLeaseAsync(_key, Hour);

        Assert.NotNull(lease);
        await lease.ReleaseAsync();
        await Eventually.Holds(async () => !await _kv.ListKeysAsync(_key).AnyAsync(), "no key is left");
    }

    [Fact]
    public async Task A_dead_waiter_s_place_expires()
    {
        using (var dying = new KvClient(ring.Options()))
            await PassOverUntilRefused(dying);

        await using var lease = await _kv.AcquireLeaseAsync(_key, Hour).WaitAsync(Clients.Patience);

        Assert.True(lease.IsHeld);
    }

    [Fact]
    public async Task A_user_s_entry_under_the_note_s_key_is_not_obeyed()
    {
        await _kv.PutAsync(NoteKey, "mine");
        var until = TimeProvider.System.GetUtcNow() + TimeSpan.FromSeconds(2);

        // Long enough for the loop to look who is next.
        while (TimeProvider.System.GetUtcNow() < until)
            await Assert.IsType<KvLease>(await _kv.TryAcquireLeaseAsync(_key, Hour)).ReleaseAsync();

        Assert.Equal("mine", await _kv.GetTextAsync(NoteKey));
    }

    /// <summary>The other asks only while the lease is held, so it can never win by luck.</summary>
    private Task PassOverUntilRefused(KvClient other) => Eventually.Holds(
        async () =>
        {
            if (await _kv.TryAcquireLeaseAsync(_key, Hour) is not { } lease)
                return true;
            Assert.Null(await other.TryAcquireLeaseAsync(_key, Hour));
            await lease.ReleaseAsync();
            return false;
        },
        "the holder gives way");

    /// <summary>A slow link for one client only.</summary>
    private sealed class Distance(TimeSpan roundTrip) : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            await Travel(cancellationToken);
            var response = await base.SendAsync(request, cancellationToken);
            await Travel(cancellationToken);
            return response;
        }

        private async Task Travel(CancellationToken cancellationToken)
        {
            if (roundTrip == TimeSpan.Zero)
                return;
            using var timer = new PeriodicTimer(roundTrip / 2);
            await timer.WaitForNextTickAsync(cancellationToken);
        }
    }
}
