using KvNode.Storage;

namespace KvNode.Tests.Runtime;

public sealed class OwnThreadDispatcherTests() : ActorTest(TestConfig.Local)
{
    [Fact]
    public void Each_actor_has_a_thread_that_ends_with_it()
    {
        using var gate = new ManualResetEventSlim();
        var (blocked, other) = (Start(), Start());
        blocked.Tell(gate, TestActor);

        other.Tell("which thread", TestActor);
        var thread = ExpectMsg<Thread>();
        gate.Set();

        Assert.NotSame(thread, ExpectMsg<Thread>());
        Assert.Equal("blocking", thread.Name);
        Sys.Stop(other);
        AwaitCondition(() => !thread.IsAlive);
    }

    private IActorRef Start() => Sys.ActorOf(Props.Create<Reporter>().WithDispatcher(StorageDispatchers.Blocking));

    private sealed class Reporter : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            (message as ManualResetEventSlim)?.Wait();
            Sender.Tell(Thread.CurrentThread, Self);
        }
    }
}
