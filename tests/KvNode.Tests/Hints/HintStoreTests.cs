using Akka.TestKit;
using KvNode.Hints;
using KvTesting.Platform;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Hints;

/// <summary>The store runs on the test's thread, in virtual time.</summary>
public sealed class HintStoreTests()
    : ActorTest("""akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit" """)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-hints-").FullName;
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Its_timer_runs_only_while_hints_are_pending()
    {
        var buffer = new HintBuffer(10_000, new HintCounters(), _time);
        var retention = new HintRetention(5 * Interval, _time, (_, _) => true, _ => false);
        var props = HintStore.Props(buffer, new HintFolder(_folder), new(10_000, 1000), retention, Interval);
        var store = ActorOfAsTestActorRef<HintStore>(props.WithDispatcher(CallingThreadDispatcher.Id));
        Pass(intervals: 1);
        Assert.Empty(store.UnderlyingActor.Timers.ActiveTimers);

        buffer.Add(HashRing.Of("b:1").Members[0], HintSamples.Hint(1).Entry, from: 1);
        Pass(intervals: 3);
        Assert.Equal(1, buffer.Counters.PendingFor("b:1").Count);

        Pass(intervals: 3);
        Assert.Equal(1, buffer.Counters[HintOutcome.TooOld]);
        Assert.Empty(store.UnderlyingActor.Timers.ActiveTimers);
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        TestFiles.DeleteFolder(_folder);
    }

    private void Pass(int intervals)
    {
        for (var i = 0; i < intervals; i++)
        {
            _time.Advance(Interval);
            ((TestScheduler)Sys.Scheduler).Advance(Interval);
        }
    }
}
