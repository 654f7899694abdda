using KvMessages;

namespace KvNode.Tests.Requests;

/// <summary>Plain writes of large values, and while <c>c:1</c> is down.</summary>
public class VersionProbeTests : ActorTest
{
    private static readonly Quorum TwoOfThree = new(2, 3);
    private static readonly Version Ahead = Version.Of(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() + 50_000, 0, 1);
    private static readonly Version Later = Version.Of(Ahead.Milliseconds + 1000, 0, 1);

    private readonly Stage _stage;

    public VersionProbeTests() => _stage = new Stage(this);

    [Fact]
    public void A_write_is_stamped_above_what_a_quorum_holds_and_may_then_be_overwritten()
    {
        PutWithOneDown();
        Assert.True(Answer<ReadReplica>("a:1", new Confirmed(Ahead)).IsOfVersion);
        Answer<ReadReplica>("b:1", new Held(null));

        var version = Answer<WriteReplica>("a:1", new Journaled(Later)).Entry.Version;
        Answer<WriteReplica>("b:1", new Superseded(Later) { IsOverwritten = true });

        Assert.True(version > Ahead);
        Assert.Equal(version, _stage.Client.ExpectMsg<Written>().Version);
    }

    [Fact]
    public void A_newer_entry_that_a_ballot_may_have_written_is_no_acknowledgement()
    {
        PutWithOneDown();
        Answer<ReadReplica>("a:1", new Held(null));
        Answer<ReadReplica>("b:1", new Held(null));

        Answer<WriteReplica>("a:1", new Journaled(Later));
        Answer<WriteReplica>("b:1", new Superseded(Later, MayHaveBeenShown: true) { IsPromised = true });

        Assert.True(_stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
    }

    [Fact]
    public void Without_the_versions_of_a_quorum_an_overwritten_write_is_restamped()
    {
        PutWithOneDown();
        Answer<ReadReplica>("a:1", new Held(null));
        Answer<ReadReplica>("b:1", new ReplicaFailed("no disk"));

        Answer<WriteReplica>("a:1", new Superseded(Later) { IsOverwritten = true });
        Answer<WriteReplica>("b:1", new Superseded(Later) { IsOverwritten = true });

        Assert.True(_stage.ProbeOf("a:1").ExpectMsg<WriteReplica>().Entry.Version > Later);
        Assert.False(_stage.Client.HasMessages);
    }

    [Fact]
    public void A_write_whose_time_ends_before_it_is_stamped_is_not_applied()
    {
        PutWithOneDown(TimeSpan.FromMilliseconds(50));

        Assert.False(_stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
    }

    [Fact]
    public void A_minority_write_asks_for_no_version()
    {
        _stage.Peers.FindOther("c:1")!.Lost("connection refused");

        _stage.Put(new Quorum(1, 3));

        _stage.ProbeOf("b:1").ExpectMsg<WriteReplica>();
    }

    [Fact]
    public void A_large_value_is_sent_once_although_every_replica_has_taken_a_newer_one_meanwhile()
    {
        _stage.Put(TwoOfThree, new string('v', 64 << 10));
        string[] replicas = ["a:1", "b:1", "c:1"];
        foreach (var replica in replicas)
            Assert.True(_stage.ProbeOf(replica).ExpectMsg<ReadReplica>().IsOfVersion);
        // Two answers start the write, which could overtake the third lookup.
        foreach (var replica in replicas)
            _stage.ProbeOf(replica).Reply(new Confirmed(Ahead));

        var versions = replicas.Select(replica =>
            Answer<WriteReplica>(replica, new Superseded(Later) { IsOverwritten = true }).Entry.Version).ToList();

        Assert.Equal(Assert.Single(versions.Distinct()), _stage.Client.ExpectMsg<Written>().Version);
        Assert.All(replicas, replica => Assert.False(_stage.ProbeOf(replica).HasMessages));
    }

    [Fact]
    public void A_smaller_value_is_sent_at_once()
    {
        _stage.Put(TwoOfThree, new string('v', (64 << 10) - 1));

        _stage.ProbeOf("b:1").ExpectMsg<WriteReplica>();
    }

    private void PutWithOneDown(TimeSpan? timeout = null)
    {
        _stage.Peers.FindOther("c:1")!.Lost("connection refused");
        _stage.Put(TwoOfThree, timeout: timeout);
    }

    private T Answer<T>(string address, ReplicaReply reply)
    {
        var request = _stage.ProbeOf(address).ExpectMsg<T>();
        _stage.ProbeOf(address).Reply(reply);
        return request;
    }

    public sealed class InBatch : VersionProbeTests, IInBatch;
}
