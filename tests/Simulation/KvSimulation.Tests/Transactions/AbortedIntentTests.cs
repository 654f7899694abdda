namespace KvSimulation.Tests.Transactions;

public sealed class AbortedIntentTests : IDisposable
{
    private readonly MeteredRing _ring = new(nodes: 3);

    [SimulatedFact]
    public void A_stream_tells_of_a_deletion_but_not_of_a_key_that_a_refused_transaction_would_have_created()
    {
        var (old, never) = (Key.Of("k/old"), Key.Of("k/never"));
        _ring.Await<Committed>(Transact(new TransactionOperation(TransactionVerb.Put, old)));
        var chunk = _ring.Await<WatchEvents>(_ring.Ask(new WatchPrefix(Key.Of("k/"), null, MeteredRing.Timeout)));
        var events = new List<WatchEvent>(chunk.Events);
        ReadUntil(item => item is WatchSynced);

        // The size of the results is known only once the intents are written.
        _ring.Put(ack: 3, old);
        _ring.Await<ResultsTooLarge>(Transact(new(TransactionVerb.Put, old), new(TransactionVerb.Put, never)));
        _ring.World.RunFor(TimeSpan.FromSeconds(1));
        Assert.All(_ring.Inspect([never]), replica => Assert.Single(replica.Entries));
        _ring.Await<Written>(_ring.Ask(new DeleteEntity(old, Quorum.Majority(3), MeteredRing.Timeout)));
        ReadUntil(item => item is WatchDelete delete && delete.Key.Equals(old));

        Assert.Equal([old], events.OfType<WatchDelete>().Select(delete => delete.Key));

        void ReadUntil(Func<WatchEvent, bool> isLast)
        {
            for (var turns = 0; !events.Any(isLast); turns++)
            {
                Assert.InRange(turns, 0, 20);
                chunk = _ring.Await<WatchEvents>(_ring.Ask(NextEvents.Instance, chunk.Stream));
                events.AddRange(chunk.Events);
            }
        }
    }

    public void Dispose() => _ring.Dispose();

    private Task<ClientReply> Transact(params TransactionOperation[] operations) =>
        _ring.Ask(new TransactionRequest(operations, Quorum.Majority(3), MeteredRing.Timeout) { MaxResultSize = 1 });
}
