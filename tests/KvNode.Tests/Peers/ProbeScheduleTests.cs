using KvMessages.Peer;
using KvNode.Peers;

namespace KvNode.Tests.Peers;

/// <summary>With the default times, in milliseconds.</summary>
public sealed class ProbeScheduleTests
{
    private static readonly FolderProgress Progress = new(1, 1, 1, 1);

    private readonly ProbeSchedule _schedule = new(new PeerSettings(Ms(100), Ms(1000), Ms(1000)));

    [Fact]
    public void An_idle_peer_is_probed_at_every_fourth_poll() =>
        Assert.Equal([0, 400, 800, 1200], ProbesUntil(1500, heardAt: (_, probed) => probed));

    [Fact]
    public void A_peer_that_answers_requests_is_probed_only_for_its_clock() =>
        Assert.Equal([0, 500, 1000, 1500], ProbesUntil(1500, heardAt: (now, _) => now));

    [Fact]
    public void An_unanswered_probe_is_repeated_at_every_poll() =>
        Assert.Equal([0, 400, 500, 600, 700], ProbesUntil(700, heardAt: (_, _) => 0));

    [Fact]
    public void A_peer_that_takes_no_requests_is_probed_at_every_poll()
    {
        _schedule.Sent(Ms(0), Ms(0), Progress);
        Assert.True(_schedule.IsDue(Ms(100), Ms(0), awaitsProbe: true, Progress));
    }

    [Fact]
    public void A_new_run_or_incarnation_is_reported_at_the_next_poll_and_a_commit_is_not()
    {
        _schedule.Sent(Ms(0), Ms(0), Progress);
        Assert.False(_schedule.IsDue(Ms(100), Ms(0), awaitsProbe: false, Progress));
        Assert.False(_schedule.IsDue(Ms(100), Ms(0), awaitsProbe: false, Progress with { Event = 2 }));
        Assert.True(_schedule.IsDue(Ms(100), Ms(0), awaitsProbe: false, Progress with { Run = 2 }));
        Assert.True(_schedule.IsDue(Ms(100), Ms(0), awaitsProbe: false, Progress with { Incarnation = 2 }));
    }

    [Fact]
    public void A_peer_that_probes_keeps_its_turn_and_is_down_as_soon_as_any_other()
    {
        _schedule.Sent(Ms(-400), Ms(0), Progress);
        _schedule.Echoed(Ms(0));

        Assert.Equal(Ms(500), _schedule.Rest(Ms(0), Ms(0)));
        Assert.False(_schedule.IsDue(Ms(420), Ms(420), awaitsProbe: false, Progress));
        Assert.True(_schedule.IsDue(Ms(520), Ms(520), awaitsProbe: false, Progress));
        _schedule.Sent(Ms(520), Ms(520), Progress);
        Assert.True(_schedule.IsSilent(Ms(1020), Ms(1020)));
    }

    [Fact]
    public void A_peer_is_down_a_second_after_it_was_last_heard()
    {
        ProbesUntil(1000, heardAt: (now, _) => Math.Min(now, 1));
        Assert.False(_schedule.IsSilent(Ms(1000), Ms(999)));
        Assert.True(_schedule.IsSilent(Ms(1002), Ms(1001)));
    }

    [Fact]
    public void After_a_pause_of_this_node_the_peer_gets_time_to_answer()
    {
        _schedule.Sent(Ms(0), Ms(0), Progress);

        Assert.False(_schedule.IsSilent(Ms(5000), Ms(4999)));
        _schedule.Sent(Ms(5000), Ms(4999), Progress);
        Assert.False(_schedule.IsSilent(Ms(5400), Ms(5399)));
        Assert.True(_schedule.IsSilent(Ms(5500), Ms(5499)));
    }

    private static TimeSpan Ms(int count) => TimeSpan.FromMilliseconds(count);

    /// <param name="heardAt">When the peer was last heard, given the time and that of the last probe.</param>
    private List<int> ProbesUntil(int end, Func<int, int, int> heardAt)
    {
        List<int> probes = [];
        for (var now = 0; now <= end; now += 100)
        {
            var silence = Ms(now - heardAt(now, probes.LastOrDefault()));
            if (!_schedule.IsDue(Ms(now), silence, awaitsProbe: false, Progress))
                continue;
            _schedule.Sent(Ms(now), silence, Progress);
            probes.Add(now);
        }

        return probes;
    }
}
