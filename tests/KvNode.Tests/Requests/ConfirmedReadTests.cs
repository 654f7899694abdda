using Akka.TestKit;
using KvMessages;

namespace KvNode.Tests.Requests;

/// <summary>Reads of a key whose version the coordinator's node has in its cache.</summary>
public class ConfirmedReadTests : ActorTest
{
    private static readonly Entry Cached = Value(5);

    private readonly Stage _stage;
    private readonly TestProbe _local;
    private readonly TestProbe _other;

    public ConfirmedReadTests()
    {
        _stage = new Stage(this) { Cached = Cached.Version };
        _local = _stage.ProbeOf("a:1");
        _other = _stage.Replicas.First(replica => replica != _local);
        _stage.Get(new Quorum(2, 3));
        Assert.Equal(Version.None, _local.ExpectMsg<ReadReplica>().Known);
        Assert.Equal(Cached.Version, _other.ExpectMsg<ReadReplica>().Known);
    }

    [Fact]
    public void A_confirmation_counts_as_the_value_that_this_node_has_sent()
    {
        _local.Reply(new Held(Cached));
        _other.Reply(new Confirmed(Cached.Version));

        Assert.Equal(new Found(Cached, 2, 3), _stage.Client.ExpectMsg<Found>());
    }

    [Fact]
    public void A_replica_that_confirms_before_the_value_is_there_is_not_asked_again()
    {
        _other.Reply(new Confirmed(Cached.Version));
        _local.Reply(new Held(Cached));

        Assert.Equal(new Found(Cached, 2, 3), _stage.Client.ExpectMsg<Found>());
        Assert.False(_other.HasMessages);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_confirmation_does_not_count_for_a_newer_entry(bool isItsTombstone)
    {
        var newer = isItsTombstone ? Entry.Tombstone(Stage.Key, Cached.Version) : Value(6);
        _local.Reply(new Held(newer));
        _other.Reply(new Confirmed(Cached.Version));
        Assert.Equal(isItsTombstone ? Version.None : newer.Version, _other.ExpectMsg<ReadReplica>().Known);
        _other.Reply(new Held(Cached));

        Assert.Equal(newer, _other.ExpectMsg<WriteReplica>().Entry);
    }

    [Fact]
    public void Another_replica_sends_the_value_if_this_node_fails()
    {
        _local.Reply(new ReplicaFailed("the row is damaged"));
        var third = _stage.Replicas.Last(replica => replica != _local);
        Assert.Equal(Version.None, third.ExpectMsg<ReadReplica>().Known);
        _other.Reply(new Confirmed(Cached.Version));
        third.Reply(new Held(Cached));

        Assert.Equal(Cached, _stage.Client.ExpectMsg<Found>().Entry);
    }

    private static Entry Value(int version) => Entry.Put(Stage.Key, Version.Of(version, 0, 0), new byte[1]);

    public sealed class InBatch : ConfirmedReadTests, IInBatch;
}
