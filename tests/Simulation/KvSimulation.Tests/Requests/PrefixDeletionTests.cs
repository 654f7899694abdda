namespace KvSimulation.Tests.Requests;

/// <summary>Every key that was acknowledged before is gone, and none outside the prefix is touched.</summary>
public sealed class PrefixDeletionTests : IDisposable
{
    private static readonly Key Prefix = Key.Of("k/");
    private static readonly Key[] Doomed = [Prefix, .. MeteredRing.Keys(120), Key.Of("k/\U0010FFFF")];
    private static readonly Key[] Neighbours = [Key.Of("k"), Key.Of("k.\U0010FFFF"), Key.Of("k0"), Key.Of("l/1")];

    private readonly MeteredRing _ring = new(nodes: 5);

    [SimulatedFact]
    public void A_prefix_goes_although_a_replica_has_missed_its_keys()
    {
        _ring.Put(ack: 3, Neighbours);
        _ring.Machines[1].LosePower(downFor: TimeSpan.FromHours(1));
        _ring.Put(ack: 2, Doomed);
        _ring.Machines[1].StartUnlessRunning();
        _ring.Await(() => _ring.Machines[1].IsUp, "the node has not started");

        Assert.Equal(Doomed.Length, DeleteAndJudge(sent: () => { }).Deleted);
    }

    [SimulatedFact]
    public void A_prefix_goes_although_majorities_lose_power_amid_its_pages()
    {
        _ring.Put(ack: 3, [.. Doomed, .. Neighbours]);
        var (random, pages) = (new Random(80), 0);

        var deleter = DeleteAndJudge(sent: () =>
        {
            if (++pages > 8 || !_ring.Machines.All(machine => machine.IsUp))
                return;
            // The first fault strikes before any delete has arrived; the others anywhere on their way.
            if (pages > 1)
                _ring.World.RunFor(TimeSpan.FromMilliseconds(random.Next(1, 8)));
            foreach (var machine in _ring.Machines.Skip(random.Next(1, 4)).Take(2))
                machine.LosePower(downFor: TimeSpan.FromSeconds(random.Next(3, 6)));
        });

        Assert.NotEqual(0, deleter.Incomplete);
    }

    public void Dispose() => _ring.Dispose();

    private PrefixDeleter DeleteAndJudge(Action sent)
    {
        var before = Array.ConvertAll(Neighbours, VersionOf);
        var deleter = new PrefixDeleter(_ring, Prefix, limit: 25, sent);

        deleter.Run();

        _ring.Await(() => _ring.Machines.All(machine => machine.IsUp), "the nodes have not started");
        _ring.World.RunFor(MeteredRing.Timeout);
        Assert.All(Doomed, key => _ring.Await<NotFound>(Get(key)));
        Assert.Equal(before, Array.ConvertAll(Neighbours, VersionOf));
        return deleter;
    }

    private string VersionOf(Key key) => $"{_ring.Await<Found>(Get(key)).Entry.Tag}";

    private Task<ClientReply> Get(Key key) => _ring.Ask(new GetEntity(key, Quorum.Majority(3), MeteredRing.Timeout));
}
