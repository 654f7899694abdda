using Akka.Actor;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class RequestTimerTests : ActorTest
{
    [Fact]
    public void A_long_delay_is_not_cut_short_by_the_first_step()
    {
        _ = new RequestTimer(Sys.Scheduler, TimeSpan.FromHours(1), TestActor, "in an hour");
        _ = new RequestTimer(Sys.Scheduler, TimeSpan.FromMilliseconds(100), TestActor, "soon");

        ExpectMsg("soon");
    }

    [Fact]
    public void A_cancelled_timer_delivers_nothing_even_if_the_scheduler_fires_it()
    {
        var cancelled = new RequestTimer(Sys.Scheduler, TimeSpan.FromHours(1), TestActor, "cancelled");

        cancelled.Cancel();
        ((ICanTell)cancelled).Tell("cancelled", ActorRefs.NoSender);
        _ = new RequestTimer(Sys.Scheduler, TimeSpan.Zero, TestActor, "due");

        ExpectMsg("due");
    }
}
