using Akka.Event;
using KvNode.Runtime;
using KvPlatform.Loops;

namespace KvNode.Tests.Runtime;

/// <summary>These tests also fail if Akka changes how a mailbox knows its actor.</summary>
public sealed class LoopWatchdogTests : LoopTest
{
    private readonly LoopWatchdog _watchdog;

    public LoopWatchdogTests()
    {
        _watchdog = new LoopWatchdog(Loops[0], Log);
        Sys.EventStream.Subscribe(TestActor, typeof(Error));
    }

    [Fact]
    public void A_stuck_loop_is_a_reason_not_to_be_ready_and_the_log_names_its_actor()
    {
        using var hang = new ManualResetEventSlim();
        var firstLoop = RequestActors.Of(Sys).DispatcherIds.First();
        var actor = Sys.ActorOf(Props.Create<Runner>().WithDispatcher(firstLoop), "sleeper");
        var test = TestActor;
        actor.Tell(() =>
        {
            test.Tell("hangs");
            return (object)hang.Wait(Eventually.Patience);
        });
        ExpectMsg("hangs");

        Check(LoopWatchdog.MaxChecks);
        Assert.Null(_watchdog.WhyNotReady);
        Check(1);

        Assert.Equal("the thread 'loop 1' is stuck: see the log", _watchdog.WhyNotReady);
        Assert.Contains("the actor /user/sleeper (Runner), at Func", $"{ExpectMsg<Error>().Message}");
        hang.Set();
        AwaitAssert(() =>
        {
            Check(1);
            Assert.Null(_watchdog.WhyNotReady);
        });
    }

    [Fact]
    public void An_idle_loop_is_not_stuck()
    {
        Check(2 * LoopWatchdog.MaxChecks);

        Assert.Null(_watchdog.WhyNotReady);
    }

    [Fact]
    public void A_blocking_call_is_an_error_with_its_stack_which_fails_any_test_of_a_node()
    {
        On(Loops[0], () => Loop.MustNotBlock("a nap"));

        var line = $"{ExpectMsg<Error>().Message}";
        Assert.StartsWith("a nap ran on the thread 'loop 1'", line);
        Assert.Contains(nameof(LoopWatchdogTests), line);
    }

    private void Check(int times)
    {
        for (var i = 0; i < times; i++)
            _watchdog.Check();
    }
}
