using Akka.TestKit;
using KvMessages;
using KvNode.Ballots;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Tests.Replica;

namespace KvNode.Tests.Ballots;

/// <summary>The ballots of a node whose ring allows them, with probes for the replicas and the gossiper.</summary>
public abstract class BallotTest : ActorTest
{
    protected BallotTest()
    {
        Stage = new Stage(this);
        Stage.Peers.Follow(HashRing.Of(BallotSamples.Conditional));
        Gossiper = CreateTestProbe();
        var settings = BallotSettings.Default with
        {
            CloseAfter = TimeSpan.FromMilliseconds(20),
            Patience = Stage.Deadline,
        };
        var metrics = new BallotMetrics(TestNode.In(Sys).Meter, Promises);
        Ballots = new BallotContext(Stage.Replication, settings, metrics, State, Promises, Gossiper.Ref)
        {
            Claims = new Claims(Sys.Scheduler),
            IsWhole = (_, _) => true,
        };
    }

    protected static TimeSpan Moment { get; } = TimeSpan.FromMilliseconds(100);

    protected TestProbe Gossiper { get; }

    internal Stage Stage { get; }

    internal MemoryState State { get; } = new();

    internal OpenPromises Promises { get; } = new();

    internal BallotContext Ballots { get; set; }

    internal IActorRef Put(Condition condition, TimeSpan? timeout = null)
    {
        var put = new PutEntity(Stage.Key, new Quorum(2, 3), timeout ?? Stage.Deadline, "v"u8.ToArray(), null);
        return Begin(put with { Condition = condition });
    }

    internal IActorRef Begin(ClientRequest request)
    {
        if (this is not IInBatch)
            return Sys.ActorOf(SingleCoordinator.Props(new RunningBallots(request, Stage.Client.Ref, Ballots)));
        var plan = new BatchPlan(Stage.Replication, write => new RunningBallots(write.Request, write.ReplyTo, Ballots));
        plan.Add(new BatchedRequest(request, Stage.Client.Ref));
        plan.IsClosed = true;
        return Sys.ActorOf(Props.CreateBy(plan));
    }

    /// <summary>Takes one request at each replica, and gives the answers by position; null = none.</summary>
    internal T Answer<T>(params ReplicaReply?[] answers)
        where T : ReplicaRequest
    {
        var replicas = Stage.Replicas;
        var requests = Array.ConvertAll(replicas, replica => replica.ExpectMsg<T>());
        foreach (var (replica, answer) in Enumerable.Zip(replicas, answers).Where(one => one.Second is not null))
            replica.Reply(answer!);
        return requests[0];
    }
}
