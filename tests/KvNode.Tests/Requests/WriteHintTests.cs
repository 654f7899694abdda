using KvMessages;

namespace KvNode.Tests.Requests;

/// <summary>What a coordinator leaves for replicas that have missed its write.</summary>
public class WriteHintTests : ActorTest
{
    private static readonly Quorum TwoOfThree = new(2, 3);

    private readonly Stage _stage;

    public WriteHintTests() => _stage = new Stage(this);

    [Fact]
    public void A_replica_that_is_not_asked_gets_a_hint_with_the_version_that_was_acknowledged()
    {
        _stage.PeerAt(2).Lost("connection refused");
        var coordinator = _stage.Put(TwoOfThree, "missed");
        foreach (var replica in _stage.Replicas[..2])
        {
            replica.ExpectMsg<ReadReplica>();
            replica.Reply(new Held(null));
        }

        Journal(0);
        Journal(1);
        ExpectTerminated(coordinator);

        var (peer, hint) = Assert.Single(_stage.Hints.Take());
        Assert.Equal(_stage.PeerAt(2).Member.Address, peer);
        Assert.Equal(_stage.Client.ExpectMsg<Written>().Version, hint.Entry.Version);
        Assert.Equal("missed"u8, hint.Entry.Value.Span);
        Assert.Equal(3, hint.From);
    }

    [Fact]
    public void A_replica_that_has_not_answered_by_the_deadline_gets_a_hint()
    {
        using var timers = new HeldTimers(Sys);
        var coordinator = _stage.Put(TwoOfThree, timeout: TimeSpan.FromMilliseconds(100));
        Journal(0);
        Journal(2);
        _stage.Client.ExpectMsg<Written>();
        timers.Release();
        ExpectTerminated(coordinator);

        Assert.Equal(_stage.PeerAt(1).Member.Address, Assert.Single(_stage.Hints.Take()).Peer);
    }

    [Fact]
    public void A_replica_that_has_not_answered_at_shutdown_gets_a_hint()
    {
        var coordinator = _stage.Put(TwoOfThree);
        Journal(0);
        Journal(1);
        _stage.Client.ExpectMsg<Written>();

        Sys.Stop(coordinator);
        ExpectTerminated(coordinator);

        Assert.Equal(_stage.PeerAt(2).Member.Address, Assert.Single(_stage.Hints.Take()).Peer);
    }

    [Fact]
    public void A_coordinator_that_stops_leaves_no_request_open_at_any_peer()
    {
        var coordinator = _stage.Put(TwoOfThree);
        Array.ForEach(_stage.Replicas, replica => replica.ExpectMsg<WriteReplica>());

        Sys.Stop(coordinator);

        AwaitAssert(() => Assert.All(_stage.Peers.Others, peer => Assert.Equal(0, peer.Condition.InFlight)));
    }

    [Fact]
    public void A_write_that_all_replicas_have_or_that_none_was_sent_leaves_nothing()
    {
        var coordinator = _stage.Put(TwoOfThree);
        for (var replica = 0; replica < 3; replica++)
            Journal(replica);
        ExpectTerminated(coordinator);

        for (var replica = 0; replica < 3; replica++)
            _stage.PeerAt(replica).Lost("connection refused");
        var refused = _stage.Put(TwoOfThree);
        ExpectTerminated(refused);

        _stage.Client.ExpectMsg<Written>();
        _stage.Client.ExpectMsg<NotEnoughReplicas>();
        Assert.Empty(_stage.Hints.Take());
    }

    [Fact]
    public void An_entry_whose_version_may_have_been_replaced_leaves_nothing()
    {
        var coordinator = _stage.Put(TwoOfThree);
        var first = Journal(0);
        Answer(1, new Superseded(Version.Of(first.Milliseconds + 5_000, 0, 1)));
        Answer(2, new ReplicaFailed("disk full"));
        _stage.Replicas[0].ExpectMsg<ReplaceReplica>();

        _stage.Replicas[0].Reply(new ReplicaFailed("the journal has failed"));
        ExpectTerminated(coordinator);

        Assert.True(_stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
        Assert.Empty(_stage.Hints.Take());
    }

    private Version Journal(int replica)
    {
        var version = _stage.Replicas[replica].ExpectMsg<WriteReplica>().Entry.Version;
        _stage.Replicas[replica].Reply(new Journaled(version));
        return version;
    }

    private void Answer(int replica, ReplicaReply reply)
    {
        _stage.Replicas[replica].ExpectMsg<WriteReplica>();
        _stage.Replicas[replica].Reply(reply);
    }

    public sealed class InBatch : WriteHintTests, IInBatch;
}
