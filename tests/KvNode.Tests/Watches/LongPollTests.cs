using KvMessages;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

public sealed class LongPollTests
{
    private readonly ModelRing _ring = new();

    [Theory]
    [InlineData(null, null, typeof(Unchanged))]
    [InlineData(1, 1, typeof(Unchanged))]
    [InlineData(1, null, typeof(Found))]
    [InlineData(1, 2, typeof(Found))]
    [InlineData(null, 1, typeof(NotFound))]
    public void A_poll_without_a_wait_compares_once(int? stored, int? seen, Type reply)
    {
        if (stored is { } version)
            _ring.Commit(Put("k", version));
        Assert.IsType(reply, Open(seen, wait: 0).Last);
        Assert.Equal(1, _ring.Reads);
    }

    [Fact]
    public void Lifts_and_longer_keys_do_not_end_the_wait()
    {
        _ring.Commit(Put("k", 1));
        var host = Open(seen: 1);
        _ring.Commit(Put("k", 1).Lift(Version.Of(2, 0, 0)));
        _ring.Commit(Put("k2", 3));
        host.Run(29);
        Assert.Null(host.Last);
        host.Run(1);
        Assert.IsType<Unchanged>(host.Last);
    }

    [Fact]
    public void A_write_that_one_owner_took_before_the_cursors_is_found()
    {
        _ring.Commit(Put("k", 1), 2);
        Assert.IsType<Found>(Open(seen: null).Last);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void A_write_is_found_with_or_without_the_logs(int restarts)
    {
        var host = Open(seen: null);
        _ring.Commit(Put("k", 1));
        for (var node = 0; node < restarts; node++)
            _ring.Restart(node);
        host.Run(0.1);
        Assert.IsType<Found>(host.Last);
    }

    [Fact]
    public void Expiry_counts_without_a_sweep()
    {
        _ring.Commit(Put("k", 1, expiresAt: 7000));
        var host = Open(seen: 1);
        host.Run(6.5);
        Assert.Null(host.Last);
        host.Run(0.05);
        Assert.IsType<NotFound>(host.Last);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(30)]
    public void A_poll_without_a_majority_does_not_claim_that_nothing_has_changed(int wait)
    {
        var host = Open(seen: null, wait);
        _ring.Down[1] = _ring.Down[2] = new("is down");
        host.Run(5.1);
        Assert.IsType<NotEnoughReplicas>(host.Last);
    }

    private ModelHost Open(int? seen, int wait = 30)
    {
        Version? tag = seen is { } time ? Version.Of(time, 0, 0) : null;
        var host = new ModelHost(
            _ring, new WatchKey(Key.Of("k"), tag, TimeSpan.FromSeconds(wait), TimeSpan.FromSeconds(5)));
        host.Run();
        return host;
    }
}
