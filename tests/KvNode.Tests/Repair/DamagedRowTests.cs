using Akka.TestKit;
using KvMessages;
using KvMessages.Repair;
using KvNode.Repair;
using KvNode.Repair.Exchange;
using KvNode.Repair.Watermarks;
using KvNode.Replica.Journaling;
using KvNode.Tests.Replica;
using KvNode.Tests.Restore;

namespace KvNode.Tests.Repair;

/// <summary>The exchanges of refills and moves, where a copy knows that one of its rows is damaged.</summary>
public sealed class DamagedRowTests() : ActorTest(TestConfig.LocalInMemory)
{
    private static readonly Key Key = IndexedCopy.Keys(1)[0];

    [Fact]
    public async Task A_refill_fails_while_only_a_damaged_row_has_the_last_write()
    {
        var failure = await Assert.ThrowsAsync<RepairException>(
            () => FetchAsync(new IndexedCopy([]), [Damaged(2), Intact(1)]));

        Assert.Contains("the row is damaged", failure.Message);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_refill_takes_the_same_or_a_later_write_from_another_copy(int time)
    {
        var emptied = new IndexedCopy([]);

        await FetchAsync(emptied, [Damaged(2), Intact(time)]);

        Assert.Equal(EntryStamp.Of(Put(time)), emptied.DigestOf(Key));
    }

    [Fact]
    public async Task A_new_owners_damaged_row_gets_no_older_entry_from_the_former_owners()
    {
        var owner = Damaged(2);

        await FetchAsync(owner, [Intact(1), Intact(1)]);

        Assert.Empty(owner.Received);
    }

    [Fact]
    public async Task A_sound_copys_damaged_row_proves_no_deletion()
    {
        var restored = Intact(2);

        await FetchAsync(restored, [Damaged(2)], settled: Version.Of(9, 0, 0));

        Assert.Empty(restored.Purged);
    }

    private static Entry Put(int time) => Entry.Put(Key, Version.Of(time, 0, 0), new byte[1]);

    private static IndexedCopy Intact(int time) => new([Put(time)]);

    private static IndexedCopy Damaged(int time) => Intact(time).WithDamaged(Key);

    /// <param name="settled">The watermark of the sources. The target has none.</param>
    private Task FetchAsync(IndexedCopy target, IndexedCopy[] sources, Version settled = default)
    {
        var stage = new Stage(this);
        var repair = new RepairContext(
            TestNode.In(Sys), new RepairSettings(), stage.Replication, new MemoryState(),
            new GcWatermarks(store: null, 0, stage.Peers.Self.Member, JournalBarrier.OfSyncedCommits), Restores.None);
        var throttle = new Throttle(long.MaxValue, 1, repair.Node);
        return new PartitionExchange(repair, new Caller(repair, repair.Ring), throttle)
            .RunAsync(0, [.. sources.Prepend(target).Zip(repair.Ring.Members, Serve)], lacksOwner: false);

        Participant Serve(IndexedCopy copy, RingMember node)
        {
            stage.ProbeOf(node.ToString()).SetAutoPilot(new DelegateAutoPilot((sender, request) =>
            {
                sender.Tell(copy.Answer(request), ActorRefs.NoSender);
                return AutoPilot.KeepRunning;
            }));
            var (role, mark) =
                copy == target ? (Role.Target, default) : (Role.Source, new RepairMark(1, settled, settled));
            return new Participant(node, role, IsOwner: true, new PartitionSummary(copy.Root, mark, IsWhole: true));
        }
    }
}
