using KvMessages.Repair;
using KvNode.Membership;

namespace KvSimulation.Tests.Costs;

public sealed class WaitingCostTests
{
    private const int Nodes = 9;

    [SimulatedFact]
    public void A_move_that_waits_for_a_node_costs_each_other_one_at_most_three_requests_a_poll()
    {
        const int Polls = 25;
        using var ring = new MeteredRing(Nodes);
        var (absent, requests) = (ring.Machines[Nodes - 1], 0);
        absent.Kill(TimeSpan.FromHours(1));
        ring.Machines[0].Change(new TakeOut(ring.Machines[1].Address));
        ring.World.RunFor(TimeSpan.FromSeconds(3));
        ring.World.Network.Sent = new MessageTally(new Tally(), sent => requests += sent is ReadRoots ? 1 : 0).Sent;

        ring.World.RunFor(Polls * TimeSpan.FromMilliseconds(200));

        Assert.InRange(requests, 1, 3 * Polls * (Nodes - 1));
        absent.Start();
        ring.Await(() => !ring.Ring.IsMoving, "the move has not ended");
    }
}
