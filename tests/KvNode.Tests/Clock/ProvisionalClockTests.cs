using KvNode.Clock;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Clock;

/// <summary>The versions of a node that was down for an hour, and has heard no other one since.</summary>
public sealed class ProvisionalClockTests : IDisposable
{
    private const long Hour = 3_600_000;

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly MemoryProvisional _provisional = new();
    private readonly Version _last;
    private HybridClock _clock;

    public ProvisionalClockTests()
    {
        _clock = Start();
        _clock.Comparison = ClockComparison.Alone;
        _last = Next();
        _time.Milliseconds += Hour;
        _clock = Start();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(10 * Hour)]
    public void Provisional_versions_follow_the_last_version_whatever_the_wall_clock_says(long wrong)
    {
        _time.Set(wrong);

        var first = Next();
        _time.Milliseconds += 10_000;
        _time.FireTimers();

        Assert.True(first > _last);
        Assert.InRange(first.Milliseconds - _last.Milliseconds, 0, 5_000);
        Assert.Equal(first.Milliseconds + 10_000, Next().Milliseconds);
        Assert.InRange(_ceiling.Saved, first.Milliseconds, first.Milliseconds + 20_000);
    }

    [Fact]
    public void Provisional_versions_get_their_real_time_when_a_peer_is_heard()
    {
        var written = _time.Milliseconds;
        var first = Next();
        _time.Milliseconds += 10_000;

        _clock.Comparison = ClockComparison.Alone;

        Assert.True(_clock.IsApart);
        _clock.Provisional.Save();
        Assert.Equal(written, _clock.Provisional.TimeOf(first)?.Milliseconds);
        Assert.True(Next() > _clock.Provisional.TimeOf(first));
        _clock.Provisional.Finish(JournalBarrier.OfSyncedCommits);
        Assert.False(_clock.IsApart);
    }

    [Fact]
    public void No_provisional_version_gets_a_time_in_the_future()
    {
        Next();
        Assert.True(_clock.TryObserve(Version.Of(_time.Milliseconds - 5, 0, 2)));
        var above = Next();
        _time.Milliseconds += 100;

        _clock.Comparison = ClockComparison.Alone;
        _clock.Provisional.Save();

        Assert.InRange(_clock.Provisional.TimeOf(above)!.Value.Milliseconds, above.Milliseconds, _time.Milliseconds);
    }

    [Fact]
    public void Without_provisional_versions_the_first_comparison_ends_provisional_time()
    {
        Assert.True(_clock.IsApart);

        _clock.Comparison = ClockComparison.Alone;

        Assert.False(_clock.IsApart);
        Assert.Null(_provisional.Saved);
        Assert.Equal(_time.Milliseconds, Next().Milliseconds);
    }

    [Fact]
    public void A_span_that_needs_no_restamping_does_not_take_in_later_versions()
    {
        Next();
        Assert.True(_clock.TryObserve(Version.Of(_time.Milliseconds + 500, 0, 2)));
        _clock.Comparison = ClockComparison.Alone;
        Assert.True(_clock.IsApart);
        _clock.Provisional.Finish(JournalBarrier.OfSyncedCommits);
        Assert.False(_clock.IsApart);
        Version[] ordinary = [Next(), Next()];

        _time.Milliseconds += 2 * Hour;
        _clock = Start();
        _clock.Comparison = ClockComparison.Alone;
        _clock.Provisional.Save();

        Assert.All(ordinary, version => Assert.Null(_clock.Provisional.TimeOf(version)));
    }

    [Theory]
    [InlineData("", 1000, 0, 1, false)]
    [InlineData("", 999, 0, 1, true)]
    [InlineData("", 1000, 1, 1, true)]
    [InlineData("", 1000, 0, 2, true)]
    [InlineData(" 0 saves-end", 1000, 0, 1, true)]
    public void An_earlier_releases_open_span_has_ended_if_the_node_made_an_ordinary_version_since(
        string newerFields, long milliseconds, int counter, int node, bool staysOpen)
    {
        var spans = ProvisionalSpans.Parse(1, $"1000 {ProvisionalSpan.NoEnd} 50 Open{newerFields}\n");
        var saved = ProvisionalSpans.Parse(1, spans.ToString());

        Assert.Equal(staysOpen, saved.WithoutEnded([Version.Of(milliseconds, counter, node)]).HasOpen);
    }

    [Fact]
    public void No_version_comes_twice_over_runs_that_end_at_any_point()
    {
        var seen = new HashSet<Version>();
        for (var run = 0; run < 100; run++)
        {
            _clock = Start();
            var made = Enumerable.Range(0, 5).Select(_ => Next()).ToList();
            if (run % 3 > 0)
                _clock.Comparison = ClockComparison.Alone;
            if (run % 3 > 1)
                _clock.Provisional.Save();
            Assert.All(made, version => Assert.True(seen.Add(version)));
            Assert.All(
                made, version => Assert.True(_clock.Provisional.TimeOf(version) is not { } time || seen.Add(time)));
            Assert.True(seen.Add(Next()));
            _time.Milliseconds += run % 7 * 50;
        }
    }

    [Fact]
    public void A_first_start_begins_in_the_past()
    {
        using var clock = new HybridClock(
            _time, new MemoryCeiling(), 1, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)),
            _provisional);

        Assert.True(clock.TryNext(out var version));

        Assert.Equal(_time.Milliseconds / 2, version.Milliseconds);
    }

    public void Dispose() => _clock.Dispose();

    private HybridClock Start()
    {
        _clock?.Dispose();
        return new HybridClock(
            _time, _ceiling, 1, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)),
            _provisional);
    }

    private Version Next()
    {
        Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
        return version;
    }
}
