using Akka.Configuration;
using KvNode.Storage;
using KvTesting.Platform;

namespace KvNode.Tests.Hosting;

[Needs(Need.Linux)]
public sealed class BackgroundPriorityTests() : ActorTest(Nice.WithFallback(TestConfig.Local))
{
    private static Config Nice => "akka.actor.background-dispatcher.nice = 3";

    [Fact]
    public void A_background_actor_runs_at_a_lower_priority_and_does_not_wait_for_a_blocked_one()
    {
        using var gate = new ManualResetEventSlim();
        Start().Tell(gate, TestActor);

        Start().Tell("how nice", TestActor);

        ExpectMsg(Math.Min(19, OwnNice() + 3));
        gate.Set();
        ExpectMsg<int>();
    }

    private static int OwnNice() => LinuxProcess.CurrentThread.Nice;

    /// <summary>A child starts its dispatcher on this thread. A pool thread may have another nice value.</summary>
    private IActorRef Start() => ChildActorOf(Props.Create<Reporter>().WithDispatcher(StorageDispatchers.Background));

    private sealed class Reporter : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            (message as ManualResetEventSlim)?.Wait();
            Sender.Tell(OwnNice(), Self);
        }
    }
}
