using KvMessages;
using KvNode.Replica.Lookups;

namespace KvNode.Tests.Replica.Lookups;

/// <summary>Which finder is woken, and when. Probes stand in for the finders.</summary>
public sealed class LookupQueueTests : PartitionTest
{
    private static readonly Key Absent = Key.Of("absent");

    [Fact]
    public void A_wake_up_from_before_a_restart_does_not_make_a_busy_finder_count_as_idle()
    {
        var (queue, other, finder) = (new LookupQueue(Late), CreateTestProbe(), CreateTestProbe());
        queue.AddFinder(other);
        queue.AddFinder(finder);
        queue.Start([new DiskLookup(Key, TestActor)]);
        queue.AddFinder(finder);
        queue.Next(finder, hasWoken: true);
        queue.Next(finder, hasWoken: false);
        queue.Next(finder, hasWoken: true);

        queue.Start([new DiskLookup(Key, TestActor), new DiskLookup(Absent, TestActor)]);

        Assert.NotNull(queue.Next(finder, hasWoken: true));
        other.ExpectMsg<RowFinder.Wake>();
    }

    [Fact]
    public void No_lookup_begins_while_large_rows_wait_for_the_replicas()
    {
        var (queue, finder) = (new LookupQueue(Late), CreateTestProbe());
        var large = Entry.Put(Key, Value(5).Version, new byte[LookupQueue.MaxReturned]);
        List<DiskLookup> lookups = [new(Key, ActorRefs.Nobody), new(Absent, ActorRefs.Nobody)];
        lookups.ForEach(lookup => lookup.Add(new ReadReplica(lookup.Key), ActorRefs.Nobody));
        queue.AddFinder(finder);
        queue.Start(lookups);
        finder.ExpectMsg<RowFinder.Wake>();

        queue.Run(queue.Next(finder, hasWoken: true)!, _ => new FoundRow(0, Version.None) { Entry = large });

        Assert.Null(queue.Next(finder, hasWoken: false));
        queue.OnReturned(lookups[0]);
        finder.ExpectMsg<RowFinder.Wake>();
        Assert.Same(lookups[1], queue.Next(finder, hasWoken: true));
    }
}
