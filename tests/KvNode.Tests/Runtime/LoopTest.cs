using KvNode.Runtime;
using KvPlatform.Loops;

namespace KvNode.Tests.Runtime;

/// <summary>A test with an actor system that has two loops.</summary>
public abstract class LoopTest() : ActorTest(TestConfig.Local, loops: 2)
{
    private protected IReadOnlyList<Loop> Loops => NodeLoops.Of(Sys).All;

    private protected static void On(Loop loop, Action run) => loop.Post(new Akka.Dispatch.ActionRunnable(run));

    /// <summary>Runs the functions that it gets, and answers with their results.</summary>
    private protected sealed class Runner : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(((Func<object>)message)());
    }
}
