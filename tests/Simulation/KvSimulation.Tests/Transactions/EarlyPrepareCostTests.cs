using KvMessages.Replica;

namespace KvSimulation.Tests.Transactions;

/// <summary>What early prepares cost a transaction on slow hardware, and its rivals. Times are virtual.</summary>
public sealed class EarlyPrepareCostTests
{
    /// <summary>Two intents, the commit, two settlings, and the reopening of the slot.</summary>
    private const int UsualBallots = 6;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    [SimulatedFact]
    public void On_slow_links_it_takes_five_round_trips_and_wastes_no_ballot() => Assert.All(
        Costs(roundTrip: 300, sync: 2),
        cost => Assert.Equal((5, UsualBallots), ((int)(cost.Milliseconds / 300), cost.Ballots)));

    [SimulatedFact]
    public void Slow_disks_waste_no_ballot() =>
        Assert.All(Costs(roundTrip: 1, sync: 300), cost => Assert.Equal(UsualBallots, cost.Ballots));

    [SimulatedFact]
    public void A_large_commit_on_narrow_links_outlasts_no_promise_of_a_key()
    {
        var costs = Costs(roundTrip: 2, sync: 2, bytes: 200_000, bytesPerSecond: 2_000_000, nodes: 9);

        Assert.Equal(UsualBallots, costs[0].Ballots);
    }

    [SimulatedFact]
    public void An_abort_does_not_wait_for_a_slow_verification() => Assert.InRange(AbortTime(), 0, 10);

    [SimulatedFact]
    public void A_distant_slot_keeps_no_promise_of_a_key_open_and_costs_only_its_own_two_round_trips()
    {
        using var ring = new MeteredRing(nodes: 9);
        var far = ring.ReplicasOf(HiddenKeys.Slot(0)).Where(node => node != 0).ToList();
        var key = MeteredRing.Keys(200).First(one => !ring.ReplicasOf(one).Intersect(far).Any());
        ring.Await<Committed>(Write(ring, [key], bytes: 1));
        ring.World.RunFor(TimeSpan.FromSeconds(1));
        DelayAnswers(ring, far);
        var sent = Record(ring);
        var began = ring.World.Now;

        var transaction = Write(ring, [key], bytes: 1);

        // The intent, and the lift that closes the settling's promises, come before the commit is answered.
        ring.World.RunFor(TimeSpan.FromMilliseconds(400));
        var writes = sent.OfType<WriteReplica>().Where(write => write.Key.Equals(key));
        Assert.Equal(2, writes.DistinctBy(write => write.Entry.Version).Count());
        ring.Await<Committed>(transaction);
        Assert.InRange((ring.World.Now - began).TotalMilliseconds, 600, 650);
    }

    /// <summary>Of a few transactions that write two keys, one after another.</summary>
    private static List<(double Milliseconds, int Ballots)> Costs(
        int roundTrip, int sync, int bytes = 1, int bytesPerSecond = 0, int nodes = 3)
    {
        using var ring = new MeteredRing(nodes);
        var keys = MeteredRing.Keys(2);
        ring.Await<Committed>(Write(ring, keys, bytes: 1));
        ring.World.Network.Conditions = Slow(roundTrip) with { BytesPerSecond = bytesPerSecond };
        foreach (var machine in ring.Machines)
            machine.Hardware.Disk.SyncDelay = TimeSpan.FromMilliseconds(sync);
        var sent = Record(ring);
        ring.World.RunFor(Timeout);

        return [.. Enumerable.Range(0, 3).Select(_ => Cost())];

        (double, int) Cost()
        {
            sent.Clear();
            var began = ring.World.Now;
            ring.Await<Committed>(Write(ring, keys, bytes));
            var took = ring.World.Now - began;
            ring.World.RunFor(Timeout / 4);
            return (took.TotalMilliseconds, sent.OfType<PrepareReplica>().DistinctBy(one => one.Ballot).Count());
        }
    }

    /// <summary>The milliseconds of an abort that comes while the key's distant replicas are read.</summary>
    private static double AbortTime()
    {
        using var ring = new MeteredRing(nodes: 9);
        var sent = Record(ring);
        ring.Await<Committed>(Write(ring, MeteredRing.Keys(1), bytes: 1));
        ring.World.RunFor(TimeSpan.FromSeconds(1));
        var slot = sent.OfType<WriteReplica>().Last(write => HiddenKeys.IsSlot(write.Key)).Entry;
        var near = ring.ReplicasOf(slot.Key).Append(0).ToList();
        var key = MeteredRing.Keys(200).First(one => !ring.ReplicasOf(one).Intersect(near).Any());
        ring.Put(ack: 3, key);
        DelayAnswers(ring, ring.ReplicasOf(key));
        sent.Clear();
        var transaction = Write(ring, [key], bytes: 1);
        ring.Await(() => sent.OfType<ReadReplica>().Any(read => read.Key.Equals(key)), "the key is not verified");
        ring.World.RunFor(TimeSpan.FromMilliseconds(10));

        var began = ring.World.Now;
        var abort = new PutEntity(slot.Key, Quorum.Majority(3), Timeout, default, ExpiresAt: null);
        ring.Await<Written>(ring.Machines[near.Max()].Ask(abort with { Condition = Condition.Match(slot.Tag) }));
        var took = ring.World.Now - began;

        ring.Await<Committed>(transaction);
        return took.TotalMilliseconds;
    }

    /// <summary>What these nodes send to the coordinator takes 300 ms.</summary>
    private static void DelayAnswers(MeteredRing ring, IEnumerable<int> nodes)
    {
        foreach (var node in nodes)
            ring.World.Network.Link(ring.Machines[node].Hardware, ring.Machines[0].Hardware).Conditions = Slow(600);
    }

    private static LinkConditions Slow(int roundTrip)
    {
        var half = TimeSpan.FromMilliseconds(roundTrip) / 2;
        return new LinkConditions { Delay = (half, half + TimeSpan.FromMicroseconds(400)) };
    }

    private static List<object> Record(MeteredRing ring)
    {
        var messages = new List<object>();
        ring.World.Network.Sent = sent => messages.AddRange(MessageTally.ContentsOf(sent));
        return messages;
    }

    private static Task<ClientReply> Write(MeteredRing ring, Key[] keys, int bytes) => ring.Ask(new TransactionRequest(
        [.. keys.Select(key => new TransactionOperation(TransactionVerb.Put, key) { Value = new byte[bytes] })],
        Quorum.Majority(3), Timeout));
}
