using KvNode.Membership;

namespace KvSimulation.Tests.Admission;

public sealed class SheddingTests
{
    [SimulatedFact]
    public void A_failed_sync_while_shedding_ends_the_node_before_its_next_flush()
    {
        using var ring = new ScriptedRing(
            $"{SimulatedStorage.BufferedKey} = on", $"{SimulatedStorage.FailsJournalSyncKey} = on",
            "kv.storage.flush-interval = 1h", "kv.storage.flush-after-events = 10000");
        var (machine, node) = (ring[0], ring[0].Node!);
        ring.Await(() => node.Replication.Ring.Copies is not null, "the ring holds no number of copies");
        for (var key = 0; key < 16; key++)
        {
            var put = new PutEntity(Key.Of($"k{key}"), Quorum.Majority(2), TimeSpan.FromSeconds(2), new byte[1], null);
            Task<ClientReply>? reply = null;
            ring.World.After(TimeSpan.Zero, () => reply = machine.Ask(put), machine.Hardware.Process);
            ring.Await(() => reply is { IsCompletedSuccessfully: true, Result: Written }, "a write has failed");
        }

        Assert.False(machine.IsEnding);

        machine.Change(new SetCopies(1));

        ring.Await(() => machine.IsEnding, "the node goes on after a failed sync");
    }
}
