using KvMessages.Peer;
using KvNode.Clock;
using KvNode.Peers;

namespace KvNode.Tests.Peers;

/// <summary>Node a between b and c.</summary>
public sealed class ClockMonitorTests : ActorTest
{
    private static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(1);

    private static readonly PeerHello Hello = new("a:1", 77);
    private static readonly PeerAlive Alive = new("a:1", 77);

    private readonly ManualTime _time = new();
    private readonly HybridClock _clock;
    private readonly PeerTable _peers;
    private readonly ClockMonitor _monitor;
    private string? _refusal;

    public ClockMonitorTests()
    {
        _clock = new HybridClock(
            _time, new Clock.MemoryCeiling(), 0, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));
        _peers = new Stage(this).Peers;
        _monitor = new ClockMonitor(_clock, _time, _peers, SilentAfter, reason => _refusal = reason, Sys.Log);
    }

    [Fact]
    public void An_outvoted_clock_and_its_recovery_are_each_logged_once()
    {
        EventFilter.Error(contains: "66 s ahead of those of b:1 and c:1").ExpectOne(() =>
        {
            Answer("b:1", ahead: -66_000);
            Assert.Equal(ClockVerdict.Differs, _clock.Comparison.Verdict);
            Answer("c:1", ahead: -66_000);
            _monitor.Poll();
        });
        Assert.False(_clock.TryNext(out _));
        Assert.Equal(_clock.Hindrance, _refusal);

        _time.Set(-66_000);
        EventFilter.Info(contains: "clock recovered; accepting writes").ExpectOne(_monitor.Poll);
        Assert.True(_clock.TryNext(out _));
        Assert.Null(_refusal);
    }

    [Fact]
    public void A_clock_that_was_not_read_for_long_has_no_vote()
    {
        Answer("b:1", ahead: 66_000);
        _time.Milliseconds += 2 * (long)SilentAfter.TotalMilliseconds;
        Answer("c:1", ahead: 66_000);

        Assert.Equal(ClockVerdict.Differs, _clock.Comparison.Verdict);
        Assert.Equal(["c:1"], _clock.Comparison.Nodes);
    }

    [Fact]
    public void Without_a_majority_a_clock_difference_is_logged_once_and_writes_continue()
    {
        EventFilter.Warning(contains: "of this node and of b:1 are 66 s apart").ExpectOne(() =>
        {
            Answer("b:1", ahead: 66_000);
            _monitor.Poll();
        });

        Assert.True(_clock.TryNext(out _));
    }

    [Fact]
    public void An_answer_of_a_release_that_does_not_compare_clocks_says_nothing_of_them()
    {
        Assert.False(_clock.Comparison.IsMade);

        _monitor.Hear(new PeerAlive("b:1", 1));

        Assert.True(_clock.Comparison.IsMade);
        Assert.Equal(ClockVerdict.Agrees, _clock.Comparison.Verdict);
        Assert.Equal(new PeerAlive("a:1", 77), _monitor.Answer(new PeerAlive("a:1", 77), new PeerHello("b:1", 1)));
    }

    [Fact]
    public void An_answer_that_was_long_under_way_is_no_proof_of_a_wrong_clock()
    {
        foreach (var node in new[] { "b:1", "c:1" })
        {
            var hello = Ask(node);
            var shown = _time.Milliseconds;
            _time.Milliseconds += 66_000;
            _monitor.Hear(new PeerAlive(node, 1) { AskedAt = hello.AskedAt, Time = shown });
        }

        Assert.Equal(ClockVerdict.Agrees, _clock.Comparison.Verdict);
    }

    [Fact]
    public void An_answer_to_a_former_run_leaves_the_clock_unchecked()
    {
        _monitor.Hear(new PeerAlive("b:1", 1) { AskedAt = _clock.Steady + 1, Time = _time.Milliseconds });
        _monitor.Poll();

        Assert.False(_clock.Comparison.IsMade);
    }

    [Fact]
    public void A_probe_answers_the_peer_s_last_message_with_the_present_time()
    {
        Assert.Null(Ask("b:1").Answer);
        _monitor.Hear(new PeerAlive("b:1", 1) { SentAt = 7 });
        _time.Milliseconds += 400;

        var hello = Ask("b:1");

        Assert.Equal((7, _time.Milliseconds, 399), (hello.Answer?.AskedAt, hello.Answer?.Time, hello.HeldFor));
        Assert.Null(Ask("c:1").Answer);
    }

    [Fact]
    public void The_answer_in_a_peer_s_probe_counts_once()
    {
        var stamp = _monitor.Answer(Alive, new PeerHello("b:1", 1) { AskedAt = 5 }).SentAt;
        _time.Milliseconds += 400;
        var answer = new PeerAlive("b:1", 1) { AskedAt = stamp };
        var hello = new PeerHello("b:1", 1) { AskedAt = 405, Answer = answer, HeldFor = 399 };

        Assert.Equal(_clock.Steady - 1, _monitor.AnswerIn(hello)?.AskedAt);
        _monitor.Answer(Alive, hello);
        Assert.Null(_monitor.AnswerIn(hello));
    }

    [Fact]
    public void A_clock_that_has_stepped_is_outvoted_only_by_later_readings()
    {
        BothAnswer(ahead: 0);
        _time.Milliseconds += 100;

        _time.Set(-66_000);
        _monitor.Poll();

        Assert.Null(_refusal);
        EventFilter.Error(contains: "66 s behind").ExpectOne(() => BothAnswer(ahead: 66_000));
    }

    [Fact]
    public void A_step_of_all_clocks_is_logged_and_peers_are_told_the_time_that_goes_on()
    {
        BothAnswer(ahead: 0);
        var reached = _time.Milliseconds;

        _time.Set(-66_000);
        EventFilter.Warning(contains: "66 s ahead of them").ExpectOne(() => BothAnswer(ahead: 0));

        var told = _monitor.Answer(Alive, new PeerHello("b:1", 1) { AskedAt = 5 });
        Assert.Equal(reached, told.Time);
        Assert.Equal(66_000, told.Lead);
        _time.Set(66_000);
        EventFilter.Info(contains: "follows the clocks again").ExpectOne(() => BothAnswer(ahead: 0));
    }

    [Fact]
    public void After_a_pause_only_answers_to_later_messages_end_the_doubt()
    {
        BothAnswer(ahead: 0);
        var (stamp, shown) = (_clock.Steady, _time.Milliseconds);
        _time.Set(8000);
        _monitor.Poll();
        _time.Milliseconds += 500;

        // These probes were sent 400 ms into the pause, and have waited in the sockets.
        foreach (var node in new[] { "b:1", "c:1" })
            _monitor.Hear(new PeerAlive(node, 1) { AskedAt = stamp + 400, Time = shown + 400 }, echoed: stamp);

        Assert.Equal((true, 2), (_clock.Expiry.IsInDoubt, _monitor.Outdated.Count()));
        Answer("b:1", ahead: 0);
        Answer("c:1", ahead: 0);
        Assert.Equal((false, _time.Milliseconds), (_clock.Expiry.IsInDoubt, _clock.Expiry.Now));
    }

    private void BothAnswer(long ahead)
    {
        Answer("b:1", ahead);
        Answer("c:1", ahead);
        _monitor.Poll();
    }

    private PeerHello Ask(string node) => _monitor.Ask(_peers.FindOther(node)!, Hello, Alive);

    private void Answer(string node, long ahead) => _monitor.Hear(
        new PeerAlive(node, 1)
        {
            AskedAt = Ask(node).AskedAt,
            Time = _time.Milliseconds + ahead,
            Lead = 0,
        });
}
