using Akka.TestKit;
using KvMessages;
using KvNode.Peers.Breaker;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Tests.Requests;

/// <summary>Requests side by side. The classes with <see cref="IInBatch"/> test the course of each.</summary>
public sealed class BatchCoordinatorTests : ActorTest
{
    private static readonly Quorum All = new(3, 3);
    private static readonly TimeSpan Brief = TimeSpan.FromMilliseconds(30);

    private readonly Stage _stage;
    private readonly MemoryBudget _budget = new(1 << 20);
    private readonly RequestParent _parent;

    public BatchCoordinatorTests() => (_stage, _parent) = (new(this), new(RequestActors.Of(Sys), TestActor));

    private (int Actors, long Bytes) Open => (_parent.Count, _budget.Used);

    [Fact]
    public void Requests_behind_a_slow_key_are_answered_and_return_their_place_and_memory()
    {
        var clients = Start(Delete("slow"), Delete("quick"), new GetEntity(Key.Of("read"), All, TimeSpan.FromHours(1)));
        Assert.Equal((1, 300), Open);

        foreach (var replica in _stage.Replicas)
        {
            replica.ExpectMsg<WriteReplica>();
            Journal(replica);
            replica.ExpectMsg<ReadReplica>();
            replica.Reply(new Held(null));
        }

        clients[1].ExpectMsg<Written>();
        clients[2].ExpectMsg<NotFound>();
        AwaitCondition(() => Open == (1, 100));
        Assert.False(clients[0].HasMessages);
    }

    [Fact]
    public void Each_request_has_its_own_deadline()
    {
        var clients = Start(Delete("patient"), Delete("second", 3 * Brief), Delete("first", Brief));

        Assert.Contains("within 30 ms", clients[2].ExpectMsg<NotEnoughReplicas>().Detail);
        Assert.Contains("within 90 ms", clients[1].ExpectMsg<NotEnoughReplicas>().Detail);
        AwaitCondition(() => _stage.Peers.Others.All(peer => peer.Condition.InFlight == 1));

        Array.ForEach(_stage.Replicas, Journal);
        clients[0].ExpectMsg<Written>();
        AwaitCondition(() => Open == (0, 0));
    }

    [Fact]
    public void Missed_deadlines_open_the_breakers_of_the_other_nodes_only()
    {
        using var timers = new HeldTimers(Sys);
        Start(Delete("a", Brief), Delete("b", Brief), Delete("c", Brief));
        foreach (var replica in _stage.Replicas)
            replica.ReceiveN(3);
        timers.Release();

        AwaitCondition(() => _stage.Peers.Others.All(peer =>
            peer is { State: HealthState.HalfOpen, AwaitsProbe: true }));
        AwaitCondition(() => _stage.Peers.Self.Condition is (HealthState.Closed, _, 0));
    }

    [Fact]
    public void A_request_that_throws_is_logged_and_ends_alone()
    {
        var unstampable = new AddEntity(Key.Of("a"), All, Stage.Deadline, 1);

        var clients = EventFilter.Exception<ArgumentException>().ExpectOne(() => Start(unstampable, Delete("b")));

        Array.ForEach(_stage.Replicas, Journal);
        clients[1].ExpectMsg<Written>();
        AwaitCondition(() => Open == (0, 0));
    }

    [Fact]
    public void A_stopped_batch_leaves_the_hints_of_all_its_writes_and_holds_nothing()
    {
        var clients = Start(Delete("a") with { Quorum = new(2, 3) }, Delete("b") with { Quorum = new(2, 3) });
        foreach (var client in clients)
        {
            Journal(_stage.ProbeOf("a:1"));
            Journal(_stage.ProbeOf("b:1"));
            client.ExpectMsg<Written>();
        }

        _parent.Stop();

        AwaitCondition(() => Open == (0, 0));
        Assert.Equal(["c:1", "c:1"], _stage.Hints.Take().Select(hint => hint.Peer));
    }

    [Fact]
    public void A_batch_that_begins_empty_takes_requests_until_it_is_closed_and_then_ends_the_open_ones()
    {
        var plan = new BatchPlan(_stage.Replication, Stage.PlainWrites(_stage.Replication));
        var batch = _parent.Spawn(Props.CreateBy(plan), held: plan);
        var lease = _budget.Lease();
        lease.Resize(100);

        batch.Tell(new BatchedRequest(Delete("a") with { Memory = lease }, _stage.Client.Ref));
        Array.ForEach(_stage.Replicas, Journal);
        _stage.Client.ExpectMsg<Written>();
        AwaitCondition(() => Open == (1, 0));
        batch.Tell(new BatchedRequest(Delete("b"), _stage.Client.Ref));
        batch.Tell(new BatchCoordinator.Close());
        Array.ForEach(_stage.Replicas, Journal);

        _stage.Client.ExpectMsg<Written>();
        AwaitCondition(() => Open == (0, 0));
    }

    private static DeleteEntity Delete(string key, TimeSpan? timeout = null) =>
        new(Key.Of(key), All, timeout ?? TimeSpan.FromHours(1));

    private static void Journal(TestProbe replica) =>
        replica.Reply(new Journaled(replica.ExpectMsg<WriteReplica>().Entry.Version));

    /// <summary>Each request holds 100 bytes.</summary>
    private TestProbe[] Start(params ClientRequest[] requests)
    {
        var clients = Array.ConvertAll(requests, _ => CreateTestProbe());
        var batch = requests
            .Select((request, i) => new BatchedRequest(request with { Memory = _budget.Lease() }, clients[i].Ref))
            .ToList();
        var shared =
            _stage.Replication with { Settings = _stage.Replication.Settings with { SlowAfter = TimeSpan.Zero } };
        var plan = new BatchPlan(batch, shared, Stage.PlainWrites(shared));
        foreach (var (request, _) in batch)
        {
            request.Memory!.Resize(100);
            request.Memory.Dispose();
        }

        _parent.Spawn(Props.CreateBy(plan), held: plan);
        return clients;
    }
}
