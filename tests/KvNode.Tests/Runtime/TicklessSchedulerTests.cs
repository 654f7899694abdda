using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using KvNode.Hosting;
using KvNode.Requests;

namespace KvNode.Tests.Runtime;

public sealed class TicklessSchedulerTests()
    : ActorTest($"akka.scheduler.implementation = \"{typeof(TicklessScheduler).AssemblyQualifiedName}\"")
{
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(35);
    private static readonly TimeSpan Late = TimeSpan.FromHours(1);

    private IScheduler Scheduler => Assert.IsType<TicklessScheduler>(Sys.Scheduler);

    [Fact]
    public void A_job_wakes_the_scheduler_that_waits_for_a_later_one_and_never_runs_early()
    {
        Scheduler.ScheduleTellOnce(TimeSpan.MaxValue, TestActor, "never", ActorRefs.NoSender);
        var start = Scheduler.MonotonicClock;
        Scheduler.Advanced.ScheduleOnce(Soon, () => TestActor.Tell(Scheduler.MonotonicClock));

        Assert.True(ExpectMsg<TimeSpan>() >= start + Soon);
    }

    [Fact]
    public void Jobs_with_the_same_delay_keep_their_order()
    {
        for (var number = 0; number < 3000; number++)
            Scheduler.ScheduleTellOnce(Soon, TestActor, number, ActorRefs.NoSender);

        Assert.Equal(Enumerable.Range(0, 3000), ReceiveN(3000).Cast<int>());
    }

    [Fact]
    public void A_repeated_job_runs_until_it_is_cancelled()
    {
        var runs = 0;
        var cancel = new Cancelable(Scheduler);
        Scheduler.Advanced.ScheduleRepeatedly(TimeSpan.Zero, TimeSpan.FromMilliseconds(1), Run, cancel);

        ExpectMsg(3);

        void Run()
        {
            if (++runs != 3)
                return;
            cancel.Cancel();
            Scheduler.Advanced.ScheduleOnce(Soon, () => TestActor.Tell(runs));
        }
    }

    [Fact]
    public void A_job_that_fails_is_logged_and_stops_no_other()
    {
        EventFilter.Exception<IOException>().ExpectOne(() =>
            Scheduler.Advanced.ScheduleOnce(TimeSpan.Zero, () => throw new IOException("failed")));

        Scheduler.ScheduleTellOnce(TimeSpan.Zero, TestActor, "next", ActorRefs.NoSender);
        ExpectMsg("next");
    }

    [Fact]
    public void Cancelled_jobs_do_not_pile_up()
    {
        var first = ScheduleAndCancel();
        for (var more = 0; more < 3000; more++)
            ScheduleAndCancel();

        GC.Collect();
        Assert.False(first.IsAlive);
    }

    [Fact]
    public void A_cancelled_message_lets_go_of_its_receiver_at_once()
    {
        var (timer, receiver) = ScheduleForNewReceiver();
        GC.Collect();
        Assert.True(receiver.IsAlive);

        timer.Cancel();

        GC.Collect();
        Assert.False(receiver.IsAlive);
    }

    [Fact]
    public void A_message_whose_time_has_passed_is_sent()
    {
        Scheduler.TellAt(Scheduler.MonotonicClock - Late, TestActor, "overdue");

        ExpectMsg("overdue");
    }

    [Fact]
    public void Disposal_runs_the_waiting_jobs_once_and_refuses_new_ones()
    {
        var scheduler = new TicklessScheduler(Sys.Settings.Config, Log);
        var ran = new ConcurrentQueue<string>();
        var advanced = ((IScheduler)scheduler).Advanced;
        advanced.ScheduleOnce(Late, () => ran.Enqueue("once"));
        advanced.ScheduleRepeatedly(Late, Late, () => ran.Enqueue("repeated"));
        advanced.ScheduleOnceCancelable(Late, () => ran.Enqueue("cancelled")).Cancel();

        scheduler.Dispose();

        Assert.Equal(["once", "repeated"], ran);
        Assert.Throws<SchedulerException>(() => advanced.ScheduleOnce(Soon, () => ran.Enqueue("late")));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference ScheduleAndCancel()
    {
        var message = new object();
        Scheduler.ScheduleTellOnceCancelable(Late, TestActor, message, ActorRefs.NoSender).Cancel();
        return new(message);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (ICancelable Timer, WeakReference Receiver) ScheduleForNewReceiver()
    {
        var receiver = new ActorSelection(TestActor, "child");
        return (Scheduler.ScheduleTellOnceCancelable(Late, receiver, "late", ActorRefs.NoSender), new(receiver));
    }
}
