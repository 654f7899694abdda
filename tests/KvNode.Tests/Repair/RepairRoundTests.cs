using Akka.TestKit;
using KvMessages;
using KvMessages.Repair;
using KvNode.Repair;
using KvNode.Repair.Rounds;
using KvNode.Repair.Watermarks;
using KvNode.Replica.Journaling;
using KvNode.Tests.Replica;
using KvNode.Tests.Restore;

namespace KvNode.Tests.Repair;

public sealed class RepairRoundTests() : ActorTest(TestConfig.LocalInMemory)
{
    /// <summary>A and B have acknowledged version 2, and A's row has left its index because it is damaged.</summary>
    [Theory]
    [InlineData("up", 2, false)]
    [InlineData("down", 1, true)]
    [InlineData("refilling", 1, true)]
    public async Task An_entry_may_be_stale_unless_all_owners_were_compared(string b, int version, bool mayBeStale)
    {
        var stage = new Stage(this);
        Serve(stage.ProbeOf("a:1"), new IndexedCopy([]), "up");
        Serve(stage.ProbeOf("b:1"), new IndexedCopy([Put(2)]), b);
        Serve(stage.ProbeOf("c:1"), new IndexedCopy([Put(1)]), "up");
        var repair = new RepairContext(
            TestNode.In(Sys), new RepairSettings(), stage.Replication, new MemoryState(),
            new GcWatermarks(store: null, 0, stage.Peers.Self.Member, JournalBarrier.OfSyncedCommits), Restores.None);

        await new RepairRound(repair).RunAsync([0]);

        var sent = stage.ProbeOf("a:1").FishForMessage<RepairReplica>(_ => true);
        Assert.Equal((Put(version), mayBeStale), (sent.Entry, sent.MayBeStale));
    }

    private static Entry Put(int time) => Entry.Put(IndexedCopy.Keys(1)[0], Version.Of(time, 0, 0), new byte[1]);

    private static void Serve(TestProbe replica, IndexedCopy copy, string condition) =>
        replica.SetAutoPilot(new DelegateAutoPilot((sender, request) =>
        {
            var reply = request switch
            {
                _ when condition == "down" => new ReplicaFailed("down"),
                ReadRoots => new Roots([new(copy.Root, default, IsWhole: condition == "up")], 3, Version.None, true),
                RaiseMarks => new MarksRaised(),
                _ => copy.Answer(request),
            };
            sender.Tell(reply, ActorRefs.NoSender);
            return AutoPilot.KeepRunning;
        }));
}
