using Akka.Actor;

namespace KvNode.Tests.Requests;

public sealed class InlineExecutorTests() : Akka.TestKit.Xunit2.TestKit(
    """inline { type = Dispatcher, executor = "KvNode.Requests.InlineExecutor, KvNode" }""")
{
    [Fact]
    public void An_idle_actor_runs_at_once_and_a_busy_one_is_not_entered_again()
    {
        List<string> steps = [];

        Sys.ActorOf(Props.Create(() => new Parent(steps, TestActor)));

        ExpectMsg("parent goes on");
        Assert.Equal(["begin first", "end first", "begin second", "end second", "told"], steps);
    }

    private sealed class Parent(List<string> steps, IActorRef test) : UntypedActor
    {
        protected override void PreStart()
        {
            Context.ActorOf(Props.Create(() => new Child(steps)).WithDispatcher("inline")).Tell("first");
            steps.Add("told");
            Context.Self.Tell("parent goes on");
        }

        protected override void OnReceive(object message) => test.Tell(message);
    }

    private sealed class Child(List<string> steps) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            steps.Add($"begin {message}");
            if (message is "first")
                Self.Tell("second");
            steps.Add($"end {message}");
        }
    }
}
