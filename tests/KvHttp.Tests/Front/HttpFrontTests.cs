using System.Diagnostics.Metrics;
using Akka.TestKit.Xunit2;
using KvHttp.Front;
using KvHttp.Traffic;
using KvTesting.Telemetry;

namespace KvHttp.Tests.Front;

public sealed class HttpFrontTests : TestKit
{
    private static readonly GetEntity Request = new(Key.Of("k"), new Quorum(2, 3), TimeSpan.FromSeconds(2));

    private static readonly RangeEntities Range =
        new(Key.Of("k"), null, 1, false, new Quorum(1, 1), TimeSpan.FromSeconds(2));

    public HttpFrontTests()
        : base("akka.test.single-expect-default = 20s")
    {
    }

    [Fact]
    public void Each_request_gets_a_coordinator_that_answers_the_sender()
    {
        var front = Front(maxInFlight: 2);

        front.Tell(Request, TestActor);
        Assert.Same(Request, ExpectMsg<Started>().Request);
        LastSender.Tell("answer");

        ExpectMsg(new NotFound(2, 3));
    }

    [Fact]
    public void Requests_beyond_the_limit_are_refused_until_a_coordinator_stops()
    {
        var front = Front(maxInFlight: 2);
        front.Tell(Request, TestActor);
        ExpectMsg<Started>();
        var first = LastSender;
        front.Tell(Request, TestActor);
        ExpectMsg<Started>();

        front.Tell(Request, TestActor);
        Assert.Equal(TimeSpan.FromSeconds(3), ExpectMsg<Unavailable>().RetryAfter);

        Watch(first);
        first.Tell(PoisonPill.Instance);
        ExpectTerminated(first);
        AwaitAssert(() =>
        {
            front.Tell(Request, TestActor);
            ExpectMsg<Started>();
        });
        front.Tell(Request, TestActor);
        ExpectMsg<Unavailable>();
    }

    [Fact]
    public void Ranges_have_their_own_limit_and_leave_room_for_other_requests()
    {
        var front = Front(maxInFlight: 1);
        front.Tell(Range, TestActor);
        ExpectMsg<Started>();
        var first = LastSender;

        front.Tell(Range, TestActor);
        Assert.Contains("1 open ranges", ExpectMsg<Unavailable>().Detail, StringComparison.Ordinal);
        front.Tell(Request, TestActor);
        ExpectMsg<Started>();

        Watch(first);
        first.Tell(PoisonPill.Instance);
        ExpectTerminated(first);
        AwaitAssert(() =>
        {
            front.Tell(Range, TestActor);
            ExpectMsg<Started>();
        });
        front.Tell(Request, TestActor);
        ExpectMsg<Unavailable>();
    }

    [Fact]
    public void A_coordinator_that_has_answered_counts_until_it_stops()
    {
        var front = Front(maxInFlight: 1);
        front.Tell(Request, TestActor);
        ExpectMsg<Started>();
        LastSender.Tell("answer");
        ExpectMsg<NotFound>();

        front.Tell(Request, TestActor);

        ExpectMsg<Unavailable>();
    }

    [Fact]
    public void A_failed_range_is_stopped_and_frees_its_slot()
    {
        var front = Front(maxInFlight: 1);
        front.Tell(Range, TestActor);
        ExpectMsg<Started>();
        var coordinator = LastSender;
        Watch(coordinator);

        coordinator.Tell("fail");

        ExpectTerminated(coordinator);
        AwaitAssert(() =>
        {
            front.Tell(Range, TestActor);
            ExpectMsg<Started>();
        });
    }

    [Fact]
    public void A_stopping_front_stops_its_coordinators()
    {
        var front = Front(maxInFlight: 1);
        front.Tell(Request, TestActor);
        ExpectMsg<Started>();
        var coordinator = Watch(LastSender);

        Sys.Stop(front);

        ExpectTerminated(coordinator);
    }

    [Fact]
    public void A_request_that_the_node_must_not_run_is_refused_with_the_reason()
    {
        var front = Front(maxInFlight: 1, request => request is GetEntity ? null : "a wrong clock");

        front.Tell(new DeleteEntity(Request.Key, Request.Quorum, Request.Timeout), TestActor);
        Assert.Equal(new Unavailable("a wrong clock", TimeSpan.FromSeconds(3)), ExpectMsg<Unavailable>());

        front.Tell(Request, TestActor);
        ExpectMsg<Started>();
    }

    [Fact]
    public void Each_request_of_a_batch_is_admitted_or_refused_on_its_own()
    {
        var front = Front(maxInFlight: 1, request => request is GetEntity ? null : "a wrong clock");
        var delete = new DeleteEntity(Request.Key, Request.Quorum, Request.Timeout);

        front.Tell(new RequestBatch([new(delete, TestActor), new(Request, TestActor), new(Request, TestActor)]));

        Assert.Equal("a wrong clock", ExpectMsg<Unavailable>().Detail);
        Assert.Contains("limit of 1 requests", ExpectMsg<Unavailable>().Detail, StringComparison.Ordinal);
        ExpectMsg<Started>();
    }

    /// <summary>
    /// The first request gets 500, since <c>Started</c> is not a client reply. The second finds the front full.
    /// </summary>
    [Fact]
    public async Task A_refusal_by_the_front_reaches_the_HTTP_client()
    {
        // The request that fills the front gets the report of its scripted coordinator.
        NodeErrors.Expect("unexpected reply from a coordinator: Started");
        using var meter = new Meter("node");
        var node = new NodeParts
        {
            Front = Front(maxInFlight: 1),
            Reporter = ActorRefs.Nobody,
            Health = new FakeHealth(),
            Traffic = new TrafficRecorder(TimeProvider.System),
            Meter = meter,
        };
        await using var server = await KvHttpServer.StartAsync(Listener.Settings, node, new RecordingLog());
        using var client = await RawClient.ConnectAsync(server.Port);

        await client.SendAsync(
            Listener.Request("PUT", "/v0/entity?id=k", "v") + Listener.Request("PUT", "/v0/entity?id=k", "v"));

        Assert.Equal(500, (await client.ReadAsync()).Status);
        var refused = await client.ReadAsync();
        Assert.Equal((503, "3"), (refused.Status, refused["Retry-After"]));
    }

    private IActorRef Front(int maxInFlight, Func<ClientRequest, string?>? whyRefused = null) => Sys.ActorOf(
        HttpFront.Props(
        new HttpFrontSettings(maxInFlight, MaxRanges: 1, TimeSpan.FromSeconds(3))
        {
            WhyRefused = whyRefused ?? (_ => null),
        },
        new Coordinators(Sys)));

    private sealed class Coordinators(ActorSystem system) : IBatchCoordinators
    {
        private readonly List<(IActorRef Actor, Task Ended)> _started = [];

        public int Count => _started.Count(one => !one.Ended.IsCompleted);

        public void Start(IActorContext front, ClientRequest request, IActorRef replyTo)
        {
            var actor = system.ActorOf(Props.CreateBy(new Producer(request, replyTo)));
            _started.Add((actor, actor.WatchAsync()));
        }

        public void Start(IActorContext front, IReadOnlyList<BatchedRequest> requests)
        {
            foreach (var (request, replyTo) in requests)
                Start(front, request, replyTo);
        }

        public void StopAll() => _started.ForEach(one => system.Stop(one.Actor));

        public Props OfRange(RangeEntities range, IActorRef replyTo) => Props.CreateBy(new Producer(range, replyTo));
    }

    /// <summary>What a coordinator of these tests tells the asker when it starts.</summary>
    private sealed record Started(ClientRequest Request);

    private sealed class Coordinator(ClientRequest request, IActorRef asker) : UntypedActor
    {
        protected override void PreStart() => asker.Tell(new Started(request));

        protected override void OnReceive(object message)
        {
            if (message is "fail")
                throw new InvalidOperationException("a coordinator of the tests fails");
            asker.Tell(new NotFound(2, 3));
        }
    }

    private sealed class Producer(ClientRequest request, IActorRef asker) : IIndirectActorProducer
    {
        public Type ActorType => typeof(Coordinator);

        public ActorBase Produce() => new Coordinator(request, asker);

        public void Release(ActorBase actor)
        {
        }
    }
}
