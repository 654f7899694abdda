using KvMessages;
using KvMessages.Sampling;
using KvNode.Requests;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>What coordinators report of their waits. A deadline ends each test's longest wait.</summary>
public class TrailTests : BallotTest
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    private readonly RequestTrail _trail = new();

    [Fact]
    public void A_ballot_behind_another_has_waited_for_its_key_and_for_no_replica()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>();

        Begin(Traced(new DeleteEntity(Stage.Key, new Quorum(2, 3), Timeout) { Condition = Condition.Absent }));

        Stage.Client.ExpectMsg<ClientReply>();
        var marks = _trail.Read();
        Assert.InRange(marks.BusyKey, Timeout / 2, TimeSpan.MaxValue);
        Assert.Equal((TimeSpan.Zero, default, Stage.Key), (marks.Replicas, marks.Awaited, marks.Key));
    }

    [Fact]
    public void A_ballot_names_the_replicas_that_are_silent()
    {
        Begin(Traced(new AddEntity(Stage.Key, new Quorum(2, 3), Timeout, By: 1)));

        Answer<PrepareReplica>(Holds(null));

        AssertAwaited(1, 2);
    }

    [Fact]
    public void A_write_names_the_replica_that_is_silent()
    {
        var delete = Traced(new DeleteEntity(Stage.Key, new Quorum(3, 3), Timeout));
        Sys.ActorOf(SingleCoordinator.Props(new RunningWrite(delete, Stage.Client, Stage.Replication, Stage.NoBallot)));

        Answer<WriteReplica>(new Journaled(V(1)), null, new Journaled(V(1)));

        AssertAwaited(1);
    }

    [Fact]
    public void A_read_names_the_replica_that_is_silent()
    {
        var get = (GetEntity)Traced(new GetEntity(Stage.Key, new Quorum(3, 3), Timeout));
        Sys.ActorOf(SingleCoordinator.Props(new RunningRead(get, Stage.Client, Stage.Replication)));

        Answer<ReadReplica>(new Held(null), new Held(null));

        AssertAwaited(2);
    }

    private ClientRequest Traced(ClientRequest request) => request with { Trail = _trail.Ref };

    /// <summary>On a busy machine, a replica that has answered may have been late too.</summary>
    private void AssertAwaited(params int[] silent)
    {
        Stage.Client.ExpectMsg<NotEnoughReplicas>();
        var marks = _trail.Read();
        Assert.InRange(marks.Replicas, marks.LongestSilence, TimeSpan.MaxValue);
        Assert.Superset(
            silent.Select(position => Stage.PeerAt(position).Member.Address).ToHashSet(),
            marks.Awaited.AddressesIn(marks.Nodes!).ToHashSet());
    }

    public sealed class InBatch : TrailTests, IInBatch;
}
