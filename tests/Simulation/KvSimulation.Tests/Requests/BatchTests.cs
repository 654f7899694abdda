using KvMessages.Replica;
using KvNode.Hints;
using KvNode.Replica;
using KvNode.Runtime;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Requests;

/// <summary>The operations of a batch share a coordinator, but not their fate.</summary>
public sealed class BatchTests : IDisposable
{
    private static readonly Key[] Keys = MeteredRing.Keys(60);
    private static readonly Quorum Majority = Quorum.Majority(3);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    /// <summary>Of virtual time. It allows for a few rounds, and for a hedge.</summary>
    private static readonly TimeSpan Prompt = TimeSpan.FromMilliseconds(200);

    private readonly MeteredRing _ring = new(nodes: 5);

    [SimulatedFact]
    public void A_held_promise_holds_up_only_its_own_key_and_only_until_the_deadline()
    {
        _ring.Put(ack: 3, Keys);
        // The coordinator's clock must not see the ballot, or it would stamp the write above it.
        var promised = Requests().First(request => request is PutEntity && !IsOn(0, request)).Key;
        HoldPromise(promised);

        AssertHeldUp(request => request.Key.Equals(promised));
    }

    [SimulatedFact]
    public void Stalled_replicas_hold_up_only_the_writes_that_need_them_and_only_until_the_deadline()
    {
        _ring.Put(ack: 3, Keys);
        _ring.Machines[1].Hardware.Disk.Stall();
        _ring.Machines[2].Hardware.Disk.Stall();

        AssertHeldUp(request => request is not GetEntity && IsOn(1, request) && IsOn(2, request));
    }

    [SimulatedFact]
    public void A_node_that_was_down_gets_a_hint_for_each_write_that_it_has_missed()
    {
        var (absent, hints) = (_ring.Machines[1], _ring.Machines[0].Hints[0]);
        var requests = Requests();
        var missed = requests.Index().Where(one => one.Item is not GetEntity && IsOn(1, one.Item)).ToList();
        _ring.Put(ack: 3, Keys);

        // The first batch meets a silent node, and the second one that is known to be down.
        absent.LosePower(downFor: TimeSpan.FromHours(1));
        var replies = requests.Chunk(Keys.Length / 2).SelectMany(SendAndSettle).ToList();
        Assert.Equal(missed.Count, hints.Stored);
        absent.StartUnlessRunning();
        _ring.Await(() => absent.IsUp && hints[HintOutcome.Delivered] == missed.Count, "hints are not delivered");

        var held = _ring.Inspect(Keys)[absent.Number].Entries;
        Assert.NotEmpty(missed);
        Assert.All(missed, write => Assert.Equal(
            Assert.IsType<Written>(replies[write.Index]).Version.Value, held[write.Item.Key.ToString()].Version));
    }

    [SimulatedFact]
    public void Conditional_writes_need_no_actors_of_their_own_and_each_has_its_own_outcome()
    {
        var taken = Keys[..3];
        _ring.Put(ack: 3, taken);
        AllowPromises();
        var actors = RequestActors.Of(_ring.Machines[0].Node!.System);
        var before = actors.Started;

        var calls = Send([.. Keys.Where(key => taken.Contains(key) || IsOn(0, Create(key))).Select(Create)]);
        _ring.World.RunFor(Prompt);

        Assert.All(calls[..taken.Length], call => Assert.IsType<ConditionFailed>(SoFar(call.Reply)));
        Assert.All(calls[taken.Length..], call => Assert.IsType<Written>(SoFar(call.Reply)));
        // The batch, and one for each node. A refusal takes a quorum read, which has a coordinator and its asks.
        Assert.InRange(actors.Started - before, 6, 6 + (4 * taken.Length));
        Assert.InRange(calls.Count, 30, Keys.Length);
    }

    [SimulatedFact]
    public void Stalled_replicas_hold_up_only_the_conditional_writes_that_need_them()
    {
        _ring.Put(ack: 3, Keys);
        AllowPromises();
        _ring.Machines[1].Hardware.Disk.Stall();
        _ring.Machines[2].Hardware.Disk.Stall();

        var calls = Send([.. Keys.Select(key => Create(key) with { Condition = Condition.Present })])
            .ToLookup(call => IsOn(1, call.Request) && IsOn(2, call.Request));
        Assert.Equal(2, calls.Count);

        _ring.World.RunFor(Prompt);
        Assert.All(calls[false], call => AssertServed(call.Request, call.Reply));
        Assert.All(calls[true], call => Assert.Null(SoFar(call.Reply)));
        _ring.World.RunFor(Timeout);
        Assert.All(
            calls[true], call => Assert.False(Assert.IsType<NotEnoughReplicas>(SoFar(call.Reply)).OutcomeUnknown));
    }

    public void Dispose() => _ring.Dispose();

    private static ClientRequest[] Requests() =>
    [
        .. Keys.Select(ClientRequest (key, index) => (index % 3) switch
        {
            0 => new PutEntity(key, Majority, Timeout, "new"u8.ToArray(), ExpiresAt: null),
            1 => new DeleteEntity(key, Majority, Timeout),
            _ => new GetEntity(key, Majority, Timeout),
        }),
    ];

    private static ClientRequest Create(Key key) =>
        new PutEntity(key, Majority, Timeout, "new"u8.ToArray(), ExpiresAt: null) { Condition = Condition.Absent };

    private static ClientReply? SoFar(Task<ClientReply> reply) => reply.IsCompleted ? reply.Result : null;

    private static void AssertServed(ClientRequest request, Task<ClientReply> reply) => Assert.True(
        request is GetEntity ? SoFar(reply) is Found : SoFar(reply) is Written, $"{request} got '{SoFar(reply)}'");

    private bool IsOn(int node, ClientRequest request) => _ring.ReplicasOf(request.Key).Contains(node);

    private List<(ClientRequest Request, Task<ClientReply> Reply)> Send(ClientRequest[] requests) =>
        [.. requests.Zip(BatchCollector.Ask(_ring.Machines[0], requests))];

    private IEnumerable<ClientReply?> SendAndSettle(ClientRequest[] requests)
    {
        var calls = Send(requests);
        _ring.World.RunFor(Prompt);
        Assert.All(calls, call => AssertServed(call.Request, call.Reply));
        _ring.World.RunFor(5 * Timeout);
        return calls.Select(call => SoFar(call.Reply));
    }

    private void AssertHeldUp(Func<ClientRequest, bool> isSlow)
    {
        var calls = Send(Requests()).ToLookup(call => isSlow(call.Request));
        Assert.Equal(2, calls.Count);

        _ring.World.RunFor(Prompt);
        Assert.All(calls[false], call => AssertServed(call.Request, call.Reply));
        Assert.All(calls[true], call => Assert.Null(SoFar(call.Reply)));

        _ring.World.RunFor(Timeout);
        Assert.All(
            calls[true], call => Assert.True(Assert.IsType<NotEnoughReplicas>(SoFar(call.Reply)).OutcomeUnknown));
        Assert.Equal(0, _ring.Machines[0].Node!.Coordinators.Count);
    }

    /// <summary>A ring allows promises from its first ballot on.</summary>
    private void AllowPromises() =>
        _ring.Await<Added>(_ring.Ask(new AddEntity(Key.Of("counter"), Majority, MeteredRing.Timeout, 1)));

    /// <summary>Acts as a coordinator whose clock is ahead, and which does not follow up on its ballot.</summary>
    private void HoldPromise(Key key)
    {
        AllowPromises();
        var replicas = _ring.ReplicasOf(key).Select(node => _ring.Machines[node]).ToList();
        var ordinal = replicas[0].Node!.Replication.Peers.Self.Member.Ordinal;
        var ballot = Version.Of(replicas[0].Clock.Now + 500, counter: 0, ordinal);
        foreach (var machine in replicas)
        {
            var system = machine.Node!.System;
            var partition = system.ActorSelection($"/user/{Replicas.Name}");
            var prepare = new PrepareReplica(key, ballot, Version.None)
            {
                Deadline = system.Scheduler.MonotonicClock + (2 * Timeout),
            };
            var reply = machine.Hardware.Process.Begin(() => partition.Ask<ReplicaReply>(prepare));
            _ring.Await(() => reply is { IsCompleted: true, Result: Promised }, "a replica has not promised");
        }
    }
}
