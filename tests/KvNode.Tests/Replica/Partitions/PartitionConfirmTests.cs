using KvMessages;
using KvNode.Storage;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>Reads that name the version whose value the coordinator gets elsewhere.</summary>
public sealed class PartitionConfirmTests : PartitionTest
{
    private static readonly Version Known = Value(5).Version;

    private readonly IActorRef _replica;

    public PartitionConfirmTests() => _replica = Start();

    [Fact]
    public void A_cached_version_is_confirmed_without_a_lookup()
    {
        (State.Cached, State.Fault) = (Known, new EntryTableException("the table was read"));

        Assert.Equal(new Confirmed(Known), ReadKnown());
    }

    [Fact]
    public void A_version_that_is_not_cached_is_looked_up_and_confirmed()
    {
        Write(_replica, Value(5));

        Assert.Equal(new Confirmed(Known), ReadKnown());
    }

    [Fact]
    public void Whatever_else_is_held_is_sent()
    {
        Assert.Equal(new Held(null), ReadKnown());
        foreach (var entry in new[] { Value(4), Entry.Tombstone(Key, Known), Value(6) })
        {
            Write(_replica, entry);
            State.Cached = entry.IsTombstone ? Version.None : entry.Version;

            Assert.Equal(new Held(entry), ReadKnown());
        }
    }

    [Fact]
    public void A_confirmed_version_counts_as_shown()
    {
        Write(_replica, Value(5));
        State.Cached = Known;
        ReadKnown();

        _replica.Tell(new ReplaceReplica(Value(5).Restamp(Value(6).Version), Known), TestActor);

        Assert.True(ExpectMsg<Superseded>().MayHaveBeenShown);
    }

    private ReplicaReply ReadKnown()
    {
        _replica.Tell(new ReadReplica(Key) { Known = Known }, TestActor);
        return ExpectMsg<ReplicaReply>();
    }
}
