namespace KvNode.Tests.Replica.Partitions;

/// <summary>The tombstones of a sweep, which has read their keys' entries itself.</summary>
public sealed class KnownEntryTests : PartitionTest
{
    [Fact]
    public void A_known_entry_is_tombstoned_without_a_lookup()
    {
        var replica = Start();
        Write(replica, Value(5));
        var lookups = 0;
        State.AfterLookup = () => lookups++;

        replica.Tell(new WriteReplica(Value(5).Expire()) { KnownEntry = () => Value(5).WithoutValue() }, TestActor);

        ExpectMsg<Journaled>();
        Assert.Equal(0, lookups);
        Assert.Equal(Value(5).Expire(), Read(replica));
    }

    [Fact]
    public void An_entry_that_may_have_changed_is_looked_up_and_a_newer_one_stays()
    {
        var replica = Start();
        Write(replica, Value(6));

        replica.Tell(new WriteReplica(Value(5).Expire()) { KnownEntry = () => null }, TestActor);

        ExpectMsg<Superseded>();
        Assert.Equal(Value(6), Read(replica));
    }
}
