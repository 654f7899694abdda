using KvNode.Runtime;

namespace KvSimulation.Tests;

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
}
