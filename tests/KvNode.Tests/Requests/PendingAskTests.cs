using KvMessages;
using KvNode.Peers;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class PendingAskTests : ActorTest
{
    private static readonly Entry Large =
        Entry.Put(Stage.Key, Version.Of(5, 0, 0), new byte[OutcomeRules.LargeValue + 1]);

    private readonly Stage _stage;

    public PendingAskTests() => _stage = new Stage(this);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_confirmation_measures_the_reads_of_any_replica(bool isOwn)
    {
        var ask = Register(isOwn, new ReadReplica(Stage.Key));

        ask.Take(new Confirmed(Large.Version));

        Assert.False(ask.Arguments.Peer.IsIdle);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_large_value_is_heavy_load_only_if_it_crosses_a_link(bool isOwn)
    {
        var ask = Register(isOwn, new ReadReplica(Stage.Key));

        ask.Finish(ask.Take(new Held(Large)));

        Assert.Equal(!isOwn, _stage.Replication.Outcomes.TakeHeavyLoad());
        Assert.Equal(isOwn ? 0 : 1, ask.Arguments.Peer.Counters.Reads.Take().Succeeded);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Any_replica_that_is_out_of_memory_is_heavy_load(bool isOwn)
    {
        var ask = Register(isOwn, new ReadReplica(Stage.Key));

        ask.Finish(ask.Take(new ReplicaFailed("no memory") { Kind = FailureKind.OutOfMemory }));

        Assert.True(_stage.Replication.Outcomes.TakeHeavyLoad());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_write_is_in_flight_until_it_is_given_up_and_its_bytes_count_only_on_a_link(bool isOwn)
    {
        var ask = Register(isOwn, new WriteReplica(Large));
        var peer = ask.Arguments.Peer;
        Assert.Equal((1, isOwn ? 0 : Large.Value.Length, true), peer.Writes);

        ask.GiveUp(Sys.Scheduler);

        Assert.Equal((0, 0, true), peer.Writes);
    }

    [Fact]
    public void A_lost_peer_is_a_failed_replica()
    {
        var ask = Register(isOwn: false, new ReadReplica(Stage.Key));

        ask.Arguments.Peer.Lost("connection refused");

        Assert.Equal("connection refused", ask.Finish(ask.Take(ExpectMsg<PeerLost>())).Fault);
    }

    private PendingAsk Register(bool isOwn, ReplicaRequest request)
    {
        var peer = isOwn ? _stage.Peers.Self : _stage.Peers.Others[0];
        var arguments = new AskArguments(peer, request, round: 1, replica: 0)
        {
            Replication = _stage.Replication,
            Client = new GetEntity(Stage.Key, new Quorum(2, 3), Stage.Deadline),
        };
        var ask = new PendingAsk(arguments, TestActor);
        Assert.True(ask.TryRegister(out _));
        return ask;
    }
}
