using KvNode.Requests;
using KvNode.Transactions;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Waiting for a slot, and for room in the limiter of steps.</summary>
public sealed class QueueingTests : ActorTest
{
    private readonly List<string> _served = [];

    [Fact]
    public void Steps_enter_the_limiter_in_their_order_and_one_whose_time_has_passed_takes_no_room()
    {
        var limiter = new StepLimiter(limit: 2);
        Assert.Equal((true, true, false), (limiter.TryEnter(), limiter.TryEnter(), limiter.TryEnter()));
        limiter.Await(Overdue());
        limiter.Await(Waiter("first"));
        limiter.Await(Waiter("second"));
        Assert.Empty(_served);

        limiter.Leave();
        Assert.Equal(["first"], _served);
        Assert.False(limiter.TryEnter());
        limiter.Leave();
        limiter.Leave();

        Assert.Equal(["first", "second"], _served);
        Assert.Equal((true, false), (limiter.TryEnter(), limiter.TryEnter()));
    }

    [Fact]
    public void A_step_enters_at_once_if_the_last_one_has_left_since_it_tried()
    {
        var limiter = new StepLimiter(limit: 1);

        limiter.Await(Waiter("first"));

        Assert.Equal(["first"], _served);
        Assert.False(limiter.TryEnter());
    }

    [Fact]
    public void Slots_are_handed_out_in_order_and_none_is_lost_to_a_waiter_whose_time_has_passed()
    {
        var slots = new SlotQueue(new SlotPool(ordinal: 0), hasMajority: number => number == 5);
        var usable = new OwnSlot(5, new Version(1));
        slots.Await(Waiter("first"));
        slots.Await(Overdue());
        slots.Await(Waiter("second"));
        slots.Await(Overdue());
        Assert.Equal(["first"], _served);

        slots.Return(usable);
        Assert.Equal(["first", "second"], _served);
        Assert.Equal((1, false), (slots.Busy, slots.IsFree(5)));
        slots.Return(usable);

        Assert.Equal((0, true), (slots.Busy, slots.IsFree(5)));
    }

    [Fact]
    public void A_timed_reply_without_an_answer_gets_its_deadline_and_nothing_after_that()
    {
        var reply = new TimedReply(Sys, TimeSpan.FromMilliseconds(1), message => TestActor.Tell(message, TestActor));

        ExpectMsg<Deadline>();

        Assert.False(reply.TryAnswer("late"));
    }

    private TimedReply Waiter(string name) => new(Sys, TimeSpan.FromHours(1), _ => _served.Add(name));

    private TimedReply Overdue()
    {
        var reply = new TimedReply(Sys, TimeSpan.FromHours(1), _ => { });
        Assert.True(reply.TryAnswer(Deadline.Passed));
        return reply;
    }
}
