namespace KvNode.Tests.Replica.Partitions;

public sealed class LateRequestsTests : PartitionTest
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(5);

    private readonly IActorRef _replica;

    public LateRequestsTests() => _replica = Start();

    [Fact]
    public void A_request_before_its_deadline_is_answered()
    {
        Time.MonotonicClock = Deadline - TimeSpan.FromTicks(1);

        _replica.Tell(new WriteReplica(Value(5)) { Deadline = Deadline }, TestActor);

        ExpectMsg<Journaled>();
        Assert.Equal(0, Late.Dropped);
    }

    [Fact]
    public void What_comes_at_its_deadline_or_later_is_dropped_without_an_answer()
    {
        Write(_replica, Value(5));
        Time.MonotonicClock = Deadline;

        _replica.Tell(new WriteReplica(Value(6)) { Deadline = Deadline }, TestActor);
        _replica.Tell(
            new ReplaceReplica(Value(5).Restamp(Version.Of(9, 0, 0)), Value(5).Version) { Deadline = Deadline },
            TestActor);
        _replica.Tell(new ReadReplica(Key) { Deadline = Deadline }, TestActor);

        Assert.Equal(Value(5), Read(_replica));
        Assert.Equal(3, Late.Dropped);
    }

    [Fact]
    public void A_write_that_waits_for_the_table_until_its_deadline_is_not_journaled()
    {
        Write(_replica, Value(7));
        State.IsSlow = true;
        _replica.Tell(new WriteReplica(Value(6)) { Deadline = Deadline }, TestActor);
        AwaitCondition(() => State.Loading.Count == 1);
        Time.MonotonicClock = Deadline;

        var (request, asker, replica) = State.Loading.Dequeue();
        replica.Tell(request, asker);

        Assert.Equal(Value(7), Read(_replica));
        Assert.Equal(1, Late.Dropped);
    }
}
