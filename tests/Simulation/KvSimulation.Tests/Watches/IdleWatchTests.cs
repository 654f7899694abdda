namespace KvSimulation.Tests.Watches;

/// <summary>A stream of the prefix <c>w</c> on the first of four nodes, which has been idle for a second.</summary>
public sealed class IdleWatchTests : IDisposable
{
    private const int Peers = 3;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly MeteredRing _ring = new(nodes: Peers + 1);
    private readonly HashSet<Key> _copy = [];
    private int _synced;

    public void Dispose() => _ring.Dispose();

    [SimulatedFact]
    public void Idle_watches_poll_every_three_seconds_whatever_else_is_written_and_busy_ones_once_an_interval()
    {
        Open("w");
        var waiting = _ring.Poll(Key.Of("lock"));
        _ring.World.RunFor(Second);
        var synced = _synced;

        var idle = _ring.Measure(() => WriteEvery(Interval, "other", times: 300));

        Assert.InRange(idle.Polls, 4 * Peers, 5 * Peers);
        Assert.Equal(3, _synced - synced);
        Assert.False(waiting.IsCompleted);

        var busy = _ring.Measure(() => WriteEvery(Interval / 10, "w", times: 200));

        Assert.InRange(busy.Polls, Peers, 20 * Peers);
        _ring.Await(() => _copy.Count == 200, "changes are missing");
    }

    [SimulatedFact]
    public void A_change_and_a_new_watch_do_not_wait_for_a_held_poll()
    {
        Open("w");

        for (var i = 0; i < 10; i++)
        {
            _ring.World.RunFor(i * 0.37 * Second);
            Assert.InRange(DelayOf(Key.Of($"w{i}")), TimeSpan.Zero, Interval);
        }

        _ring.World.RunFor(Second);
        Assert.InRange(Open("x"), TimeSpan.Zero, Interval);
        Assert.InRange(DelayOf(Key.Of("x")), TimeSpan.Zero, Interval);

        var poll = _ring.Poll(Key.Of("y"));
        _ring.Put(ack: 2, Key.Of("y"));
        _ring.World.RunFor(Interval);
        Assert.True(poll.IsCompleted);
    }

    [SimulatedFact]
    public void Changes_are_as_prompt_after_the_connections_with_the_held_polls_have_broken()
    {
        Open("w");
        foreach (var peer in _ring.Machines.Skip(1))
            _ring.World.Network.ResetConnections(_ring.Machines[0].Hardware, peer.Hardware);
        _ring.World.RunFor(Second);

        var key = Enumerable.Range(0, 100).Select(i => Key.Of($"w{i}"))
            .First(one => !_ring.ReplicasOf(one).Contains(0));

        Assert.InRange(DelayOf(key), TimeSpan.Zero, Interval);
    }

    /// <returns>The time until the stream's first <c>synced</c>.</returns>
    private TimeSpan Open(string prefix)
    {
        var (began, synced) = (_ring.World.Now, _synced);
        Follow(_ring.Ask(new WatchPrefix(Key.Of(prefix), null, MeteredRing.Timeout)));
        _ring.Await(() => _synced > synced, "the stream is not synced");
        var took = _ring.World.Now - began;
        _ring.World.RunFor(Second);
        return took;
    }

    /// <summary>Reads the stream as a prompt client does, looking for a reply every millisecond.</summary>
    private void Follow(Task<ClientReply> reply)
    {
        if (reply.IsCompleted)
        {
            var page = Assert.IsType<WatchEvents>(reply.Result);
            _copy.UnionWith(page.Events.OfType<WatchPut>().Select(put => put.Entry.Key));
            _synced += page.Events.OfType<WatchSynced>().Count();
            reply = _ring.Ask(NextEvents.Instance, page.Stream);
        }

        _ring.World.After(TimeSpan.FromMilliseconds(1), () => Follow(reply));
    }

    /// <returns>The time from the write's acknowledgement to its event.</returns>
    private TimeSpan DelayOf(Key key)
    {
        _ring.Put(ack: 2, key);
        var written = _ring.World.Now;
        _ring.Await(() => _copy.Contains(key), $"{key} has not arrived");
        return _ring.World.Now - written;
    }

    private void WriteEvery(TimeSpan pause, string prefix, int times)
    {
        var writes = new List<Task<ClientReply>>();
        for (var i = 0; i < times; i++)
        {
            var key = Key.Of($"{prefix}{i}");
            writes.Add(_ring.Ask(new PutEntity(key, new(2, 3), MeteredRing.Timeout, new byte[1], ExpiresAt: null)));
            _ring.World.RunFor(pause);
        }

        writes.ForEach(write => _ring.Await<Written>(write));
    }
}
