using Akka.TestKit;
using KvNode.Lifecycle;
using KvNode.Tests.Storage;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

/// <summary>All replicas hold one large value, which never changes.</summary>
public sealed class WatchHubTests : ActorTest
{
    private readonly NodeContext _node;
    private readonly IActorRef _hub;

    public WatchHubTests()
    {
        var (stage, value) = (new Stage(this), Samples.Put("k", 1, size: 100_000));
        foreach (var replica in stage.Replicas)
        {
            replica.SetAutoPilot(new DelegateAutoPilot((asker, request) =>
            {
                asker.Tell(request switch
                {
                    ReadChanges poll => new Changes([], new(7, 0)) { IsGap = poll.After.Log != 7 },
                    ScanPage => new ScannedPage([value], Next: null),
                    _ => new Held(value),
                });
                return AutoPilot.KeepRunning;
            }));
        }

        _node = TestNode.In(Sys);
        _hub = WatchStartup.Start(
            _node, stage.Replication,
            new(WatchSettings.Default, ModelHost.Defaults.Range, stage.Replication.Settings)
            {
                Grace = () => null,
                IsDurable = true,
            },
            startView: (request, _) => Assert.Fail($"a watch without a follower has sent {request}"));
    }

    [Fact]
    public void A_cancelled_stream_returns_its_memory_and_its_actor()
    {
        var request = new WatchPrefix(null, null, Stage.Deadline) { Memory = _node.ClientMemory.Lease() };
        var poll = new WatchKey(Stage.Key, Seen: null, Stage.Deadline, Stage.Deadline);
        _hub.Tell(request, TestActor);
        var stream = Watch(ExpectMsg<WatchEvents>().Stream);
        stream.Tell(NextEvents.Instance, TestActor);
        Assert.IsType<WatchPut>(ExpectMsg<WatchEvents>().Events[0]);
        Assert.True(_node.ClientMemory.Used >= 200_000);

        _hub.Tell(new CancelWatch(request), TestActor);
        request.Memory.Dispose();

        ExpectTerminated(stream);
        _hub.Tell(poll, TestActor);
        ExpectMsg<Found>();
        AwaitCondition(() => _node.ClientMemory.Used == 0);
    }

    [Fact]
    public void A_watch_ends_when_its_node_must_no_longer_serve()
    {
        _hub.Tell(new WatchKey(Stage.Key, Version.Of(1, 0, 0), Stage.Deadline, Stage.Deadline), TestActor);

        _node.Status.Set("place", new Refusal("has left"));

        Assert.Equal("has left", ExpectMsg<Unavailable>().Detail);
    }
}
