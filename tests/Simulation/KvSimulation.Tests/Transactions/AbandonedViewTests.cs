namespace KvSimulation.Tests.Transactions;

public sealed class AbandonedViewTests
{
    [SimulatedFact, Needs(Need.Time)]
    public void A_view_keeps_its_images_until_it_expires_and_they_are_tombstoned_soon_after()
    {
        using var ring = new MeteredRing(nodes: 3);
        var put = new TransactionRequest(
            [new TransactionOperation(TransactionVerb.Put, Key.Of("k"))], Quorum.Majority(3), MeteredRing.Timeout);
        ring.Await<Committed>(ring.Ask(put));
        var view = ring.Await<ViewOpen>(ring.Ask(new OpenView(KeyPrefix.Empty, MeteredRing.Timeout)));
        ring.Await<Committed>(ring.Ask(put));

        ring.World.RunFor(0.9 * ViewRequest.Lifetime);
        Assert.Equal(3, Images(ring));
        ring.World.RunFor(0.3 * ViewRequest.Lifetime);

        Assert.Equal(0, Images(ring));
        ring.Await<ViewClosed>(ring.Ask(new RenewView(view.Id, _ => true, MeteredRing.Timeout)));
    }

    private static int Images(MeteredRing ring) =>
        ring.Machines.Sum(machine => DurableEntries.Of(machine.Hardware.Disk).Count(HeldEntry.IsImage));
}
