using KvNode.Ballots;
using KvNode.Runtime;

namespace KvSimulation.Tests.Transactions;

/// <summary>What the steps of a transaction cost its coordinator, and what they leave behind.</summary>
public sealed class StepCostTests : IDisposable
{
    private readonly MeteredRing _ring = new(nodes: 3);

    private long Actors => RequestActors.Of(_ring.Machines[0].Node!.System).Started;

    [SimulatedFact]
    public void A_transaction_needs_the_same_few_actors_for_one_key_and_for_128()
    {
        // The ring's first transaction raises its level.
        ActorsFor(keys: 1);

        // The procedure, its batch, and one for each other node; a read of the views, and its asks.
        Assert.All([ActorsFor(keys: 1), ActorsFor(keys: 2), ActorsFor(keys: 128)], one => Assert.InRange(one, 6, 8));
    }

    [SimulatedFact]
    public void Hasty_readers_of_an_abandoned_intent_share_one_abort_after_which_their_node_is_quiet()
    {
        var key = MeteredRing.Keys(1)[0];
        ActorsFor(keys: 1);
        Abandon(key);
        var get = new GetEntity(key, Quorum.Majority(3), TimeSpan.FromMilliseconds(100));

        var replies = Enumerable.Range(0, 20).Select(_ => _ring.Ask(get)).ToList();
        replies.ForEach(reply => _ring.Await<NotEnoughReplicas>(reply));

        // Two procedures poll the slot for a second, about 20 times each: one for the abort, and one for the key.
        Assert.InRange(ReadsIn(TimeSpan.FromSeconds(2)), 20, 100);
        Assert.Equal(0, ReadsIn(TimeSpan.FromSeconds(10)));
        // Passing an intent would take three reads.
        Assert.InRange(_ring.Measure(() => _ring.Await<Found>(_ring.Ask(get))).Reads, 1, 2);
    }

    public void Dispose() => _ring.Dispose();

    private long ActorsFor(int keys)
    {
        var before = Actors;
        TransactionOperation[] puts =
            [.. MeteredRing.Keys(keys).Select(key => new TransactionOperation(TransactionVerb.Put, key))];

        _ring.Await<Committed>(_ring.Ask(new TransactionRequest(puts, Quorum.Majority(3), MeteredRing.Timeout)));

        _ring.World.RunFor(TimeSpan.FromMilliseconds(100));
        return Actors - before;
    }

    private int ReadsIn(TimeSpan time) => _ring.Measure(() => _ring.World.RunFor(time)).Reads;

    /// <summary>Leaves an intent as if the second node had crashed amid a transaction, and were back.</summary>
    private void Abandon(Key key)
    {
        var (majority, timeout) = (Quorum.Majority(3), MeteredRing.Timeout);
        var slot = (ushort)(HiddenKeys.SlotsPerNode * _ring.Machines[1].Node!.Replication.Peers.Self.Member.Ordinal);
        var open = new PutEntity(HiddenKeys.Slot(slot), majority, timeout, default, ExpiresAt: null);
        var id = _ring.Await<Written>(_ring.Ask(open with { Condition = Condition.Absent })).Version;
        _ring.Await<Stored>(_ring.Ask(new AmendEntity(key, entry => entry.WithIntent(new Intent(slot, id, id)))
        {
            Quorum = majority,
            Timeout = timeout,
            IsStep = true,
            // The front gives ballots only to a request with a condition.
            Condition = Condition.Present,
        }));
    }
}
