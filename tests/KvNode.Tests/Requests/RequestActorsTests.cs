using Akka.Actor;
using Akka.Event;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class RequestActorsTests : ActorTest
{
    [Fact]
    public void Children_are_started_under_names_of_their_own_and_answer()
    {
        var parent = Sys.ActorOf(Props.Create(() => new Parent()));
        parent.Tell("start", TestActor);
        parent.Tell("start", TestActor);
        var (first, second) = (ExpectMsg<IActorRef>(), ExpectMsg<IActorRef>());

        Assert.NotEqual(first, second);
        Assert.Equal(parent.Path, first.Path.Parent);
        for (var i = 0; i < 100; i++)
            second.Tell(i, TestActor);
        for (var i = 0; i < 100; i++)
            ExpectMsg(i);
    }

    [Fact]
    public void Children_that_the_parent_starts_itself_have_other_names()
    {
        var parent = Sys.ActorOf(Props.Create(() => new Parent()));
        for (var i = 0; i < 100; i++)
        {
            parent.Tell("start", TestActor);
            parent.Tell("start by itself", TestActor);
        }

        Assert.Equal(200, ReceiveN(200).Distinct().Count());
    }

    [Fact]
    public void A_parent_that_stops_ends_its_children_and_what_they_have_not_read_is_a_dead_letter()
    {
        Sys.EventStream.Subscribe(TestActor, typeof(DeadLetter));
        var parent = Sys.ActorOf(Props.Create(() => new Parent()));
        parent.Tell("start", TestActor);
        var child = ExpectMsg<IActorRef>();
        Watch(child);

        Sys.Stop(parent);
        ExpectTerminated(child);
        child.Tell("late", TestActor);

        Assert.Equal("late", ExpectMsg<DeadLetter>().Message);
    }

    private sealed class Parent : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            var props = Props.Create(() => new Echo());
            Sender.Tell(message is "start"
                ? RequestActors.Of(Context.System).Start(Context, props)
                : Context.ActorOf(props));
        }
    }

    private sealed class Echo : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(message);
    }
}
