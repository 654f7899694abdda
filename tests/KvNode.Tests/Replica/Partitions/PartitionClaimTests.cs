using Akka.TestKit;
using KvNode.Replica.Partitions;

namespace KvNode.Tests.Replica.Partitions;

public sealed class PartitionClaimTests : PartitionTest
{
    private readonly IActorRef _replica;

    public PartitionClaimTests()
    {
        _replica = Start();
        Prepare(10, node: 0).ExpectMsg<Promised>();
    }

    [Fact]
    public void Ballots_take_turns_from_the_lowest_and_each_builds_on_the_one_before()
    {
        var (third, second) = (Prepare(12, node: 2), Prepare(11, node: 1));
        var next = Value(11).Restamp(Version.Of(11, 0, 1));

        Assert.IsType<Journaled>(Write(_replica, Value(10)));
        Assert.Equal(Value(10), second.ExpectMsg<Promised>().Entry);
        Assert.IsType<Journaled>(Write(_replica, next));
        Assert.Equal(next, third.ExpectMsg<Promised>().Entry);
    }

    [Fact]
    public void A_node_that_starts_over_queues_behind_the_others()
    {
        var other = Prepare(11, node: 1);

        Prepare(12, node: 0);

        other.ExpectMsg<Promised>();
        Assert.Equal(Version.Of(11, 0, 1), Claims.Of(Key)?.Ballot);
    }

    [Fact]
    public void An_abandoned_claim_holds_nobody_up()
    {
        var other = Prepare(11, node: 1);
        Assert.Null(Read(_replica));

        Claims.Abandon(Key, Value(10).Version);
        _replica.Tell(new ServeWaiting(Key), TestActor);

        other.ExpectMsg<Promised>();
    }

    [Fact]
    public void A_newer_plain_write_does_not_wait_and_ends_the_claim()
    {
        Assert.IsType<Journaled>(Write(_replica, Value(20)));

        Assert.Null(Claims.Of(Key));
    }

    private TestProbe Prepare(int ballot, int node)
    {
        var coordinator = CreateTestProbe();
        var prepare = new PrepareReplica(Key, Version.Of(ballot, 0, node), Version.None);
        _replica.Tell(prepare with { Deadline = Time.MonotonicClock + TimeSpan.FromSeconds(2) }, coordinator.Ref);
        return coordinator;
    }
}
