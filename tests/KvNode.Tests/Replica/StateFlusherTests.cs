using Akka.Actor;
using KvNode.Replica;
using KvNode.Storage;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica;

public sealed class StateFlusherTests() : ActorTest(TestConfig.Local)
{
    private const int Nice = 3;

    private readonly MemoryState _state = new();

    [Theory]
    [InlineData(true, false, "flush")]
    [InlineData(true, true, "its own")]
    [InlineData(false, false, "its own")]
    public void A_flush_gives_way_unless_somebody_or_the_state_waits_for_it(bool maySlow, bool isAsked, string thread)
    {
        _state.MayFlushSlowly = maySlow;
        _state.OnFlush = () => TestActor.Tell(Thread.CurrentThread.Name == "flush" ? "flush" : "its own");

        Start().Tell(isAsked ? new FlushNow() : FlushDue.Instance, TestActor);

        ExpectMsg(thread);
        ExpectMsg<TrimLog>();
    }

    [Fact]
    public void Giving_way_lowers_the_priority()
    {
        var flusher = Start();
        _state.OnFlush = () => TestActor.Tell(OwnThread.Nice);
        flusher.Tell(FlushDue.Instance);
        var usual = ExpectMsg<int>();
        ExpectMsg<TrimLog>();

        _state.MayFlushSlowly = true;
        flusher.Tell(LogTrimmed.Instance);
        flusher.Tell(FlushDue.Instance);

        ExpectMsg(Math.Min(19, usual + Nice));
    }

    [Fact]
    public void A_flush_that_fails_in_the_background_is_tried_again_before_the_journal_is_trimmed()
    {
        _state.MayFlushSlowly = true;
        _state.OnFlush = () => _state.Fault = _state.FailedFlushes == 0 ? new EntryTableException("disk full") : null;
        var flusher = Start();

        EventFilter.Error(contains: "disk full").ExpectOne(() => flusher.Tell(FlushDue.Instance));

        ExpectMsg<TrimLog>();
        Assert.Equal(1, _state.FailedFlushes);
    }

    private IActorRef Start()
    {
        var node = TestNode.In(Sys);
        var settings = Samples.Settings with { BackgroundNice = Nice };
        var metrics = new JournalMetrics(node.Meter);
        var flusher = Props.Create(() => new StateFlusher(node, _state, settings, metrics, TestActor));
        return Sys.ActorOf(flusher.WithDispatcher(StorageDispatchers.Blocking));
    }
}
