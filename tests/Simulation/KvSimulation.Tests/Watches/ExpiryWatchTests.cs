namespace KvSimulation.Tests.Watches;

/// <summary>An idle stream of all keys on the first of five nodes, with three copies and the default intervals.
/// </summary>
public sealed class ExpiryWatchTests : IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly MeteredRing _ring = new(nodes: 5, "kv.storage.sweep-interval = 1h");
    private readonly List<(WatchDelete Event, long At)> _deletes = [];

    private long Now => (_ring.World.Options.Epoch + _ring.World.Now).ToUnixTimeMilliseconds();

    public void Dispose() => _ring.Dispose();

    [SimulatedFact]
    public void Each_delete_comes_within_two_seconds_of_its_expiry_and_none_for_a_renewed_key()
    {
        Follow(_ring.Ask(new WatchPrefix(null, null, MeteredRing.Timeout)));
        var expiries = MeteredRing.Keys(20).Index()
            .ToDictionary(key => key.Item, key => Now + 5000 + (730 * key.Index));
        foreach (var (key, expiry) in expiries)
            Put(key, expiry);
        var (renewed, due) = (Key.Of("renewed"), Now + 2000);
        Put(renewed, due);
        _ring.World.RunFor(TimeSpan.FromMilliseconds(due - Now - 100));
        Put(renewed, due + 3_600_000);

        _ring.World.RunFor(25 * Second);

        Assert.Equal(expiries.Keys, _deletes.Select(delete => delete.Event.Key));
        Assert.All(_deletes, delete => Assert.InRange(delete.At - expiries[delete.Event.Key], 0, 2000));
        Assert.All(_deletes, delete => Assert.True(delete.Event.IsExpiry));
    }

    private void Put(Key key, long expiresAt) =>
        _ring.Await<Written>(_ring.Ask(new PutEntity(key, new(2, 3), MeteredRing.Timeout, new byte[1], expiresAt)));

    private void Follow(Task<ClientReply> reply)
    {
        if (reply.IsCompleted)
        {
            var page = Assert.IsType<WatchEvents>(reply.Result);
            _deletes.AddRange(page.Events.OfType<WatchDelete>().Select(delete => (delete, Now)));
            reply = _ring.Ask(NextEvents.Instance, page.Stream);
        }

        _ring.World.After(TimeSpan.FromMilliseconds(10), () => Follow(reply));
    }
}
