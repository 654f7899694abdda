using KvNode.Clock;
using KvNode.Requests;
using KvNode.Runtime;
using KvPlatform.Loops;

namespace KvNode.Tests.Runtime;

public sealed class LoopDispatcherTests : LoopTest
{
    private static readonly Func<object> Where = () => Loop.Current?.Name ?? "no loop";

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void An_actor_of_a_request_stays_on_the_loop_that_has_started_it(int index)
    {
        var actor = Spawn(Loops[index]);
        var test = TestActor;

        actor.Tell(Where, test);
        On(Loops[1 - index], () => actor.Tell(Where, test));

        ExpectMsgAllOf([Loops[index].Name, Loops[index].Name]);
    }

    [Theory]
    [InlineData("akka.actor.link-dispatcher")]
    [InlineData("akka.actor.replica-dispatcher")]
    [InlineData("akka.remote.default-remote-dispatcher")]
    public void A_shared_actor_runs_on_the_loop_that_brings_its_message(string dispatcher)
    {
        var actor = Sys.ActorOf(Props.Create<Runner>().WithDispatcher(dispatcher));
        var test = TestActor;

        // An actor that has not yet ended its turn takes the message where it is.
        foreach (var loop in Loops.Reverse())
        {
            AwaitAssert(() =>
            {
                On(loop, () => actor.Tell(Where, test));
                Assert.Equal(loop.Name, ExpectMsg<string>());
            });
        }
    }

    [Theory]
    [InlineData("akka.actor.link-dispatcher", "no loop")]
    [InlineData("akka.actor.replica-dispatcher", "loop 1")]
    [InlineData("akka.remote.default-remote-dispatcher", "no loop")]
    public void Other_threads_wake_a_shared_actor_in_the_pool_unless_it_follows_the_disk(
        string dispatcher, string afterDisk)
    {
        var actor = Sys.ActorOf(Props.Create<Runner>().WithDispatcher(dispatcher));
        var test = TestActor;

        // An actor that has not yet ended its turn takes the message where it is.
        AwaitAssert(() =>
        {
            On(NodeLoops.Of(Sys).Journal!.Actors, () => actor.Tell(Where, test));
            Assert.Equal(afterDisk, ExpectMsg<string>());
        });
        AwaitAssert(() =>
        {
            ThreadPool.QueueUserWorkItem(_ => actor.Tell(Where, test));
            Assert.Equal("no loop", ExpectMsg<string>());
        });
    }

    [Fact]
    public void An_actor_with_long_work_stays_off_the_loop_that_has_started_it()
    {
        var test = TestActor;
        var parent = new RequestParent(RequestActors.Of(Sys), test);

        On(Loops[0], () => parent.Spawn(Props.Create<Runner>(), inPool: true).Tell(Where, test));

        ExpectMsg("no loop");
    }

    [Fact]
    public void A_system_without_loops_keeps_its_actors_off_those_of_another()
    {
        var other = ActorSystem.Create("cluster", TestConfig.Local);
        var actor = other.ActorOf(Props.Create<Runner>().WithDispatcher("akka.remote.default-remote-dispatcher"));
        var test = TestActor;

        On(Loops[0], () => actor.Tell(Where, test));

        ExpectMsg("no loop");
        Shutdown(other);
    }

    [Fact]
    public void A_write_waits_for_the_clocks_ceiling_without_holding_up_its_loop()
    {
        using var store = new SlowCeiling();
        var time = new ManualTime();
        var minute = TimeSpan.FromMinutes(1);
        using var clock = new HybridClock(time, store, 1, new(minute, minute / 20) { SaveTimeout = minute });
        Assert.True(clock.TryObserve(Version.Of(time.Milliseconds + 30_000, 0, 2)));
        var (first, second, read) = (Spawn(Loops[0]), Spawn(Loops[0]), Spawn(Loops[0]));
        var test = TestActor;
        var stamp = new Func<object>(() => clock.TryNext(out var version) && version.Milliseconds < store.Saved);
        store.Disk.Reset();

        first.Tell(stamp, test);
        second.Tell(stamp, test);
        read.Tell(() => (object)"read", test);
        On(Loops[0], () => test.Tell(Where()));

        ExpectMsgAllOf(["read", Loops[0].Name]);
        store.Disk.Set();
        ExpectMsgAllOf([true, true]);
    }

    [Fact]
    public void A_deadline_that_a_loop_has_set_rings_unless_it_is_cancelled()
    {
        var (test, now) = (TestActor, Sys.Scheduler.MonotonicClock);

        On(Loops[1], () =>
        {
            Sys.Scheduler.TellAt(now - TimeSpan.FromSeconds(1), test, "cancelled").Cancel();
            Sys.Scheduler.TellAt(now + TimeSpan.FromMilliseconds(30), test, "due");
        });

        ExpectMsg("due");
    }

    private IActorRef Spawn(Loop loop)
    {
        var test = TestActor;
        On(loop, () => test.Tell(new RequestParent(RequestActors.Of(Sys), test).Spawn(Props.Create<Runner>())));
        return ExpectMsg<IActorRef>();
    }

    private sealed class SlowCeiling : ICeilingStore, IDisposable
    {
        public ManualResetEventSlim Disk { get; } = new(initialState: true);

        public long Saved { get; private set; }

        public long Load() => 0;

        public void Save(long ceiling)
        {
            Disk.Wait();
            Saved = ceiling;
        }

        public void Dispose() => Disk.Dispose();
    }
}
