using KvMessages;
using KvNode.Watches;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>The stream of a follower: which keys it gets, and the views behind its cuts.</summary>
public sealed class FollowerStreamTests
{
    private static readonly Intent Intent = new(0, V(1), V(1));

    private readonly ModelRing _ring = new();
    private readonly List<Version> _open = [];
    private readonly List<ViewRequest> _asked = [];

    [Fact]
    public void After_a_reset_only_the_keys_that_a_snapshot_could_get_wrong_are_sent()
    {
        _ring.Commit(Put("k-agreed", 1), 0, 1);
        _ring.Commit(Put("k-minority", 2), 2);
        _ring.Commit(Put("k-locked", 3).WithIntent(Intent));

        Assert.Equal("reset k-locked=3 k-minority=2 synced cut", Follow().Run());
    }

    [Fact]
    public void A_repeated_absence_is_sent_since_the_snapshot_may_hold_the_value_that_has_lost()
    {
        _ring.Commit(Tombstone("k", 1));
        var host = Following();

        _ring.Commit(Tombstone("k", 1).Lift(V(9)));

        Assert.Equal("-k synced", host.Run());
    }

    [Fact]
    public void A_restart_of_all_nodes_resets_instead_of_sending_all_keys()
    {
        _ring.Commit(Put("k", 1));
        var host = Following();

        for (var node = 0; node < 3; node++)
            _ring.Restart(node);

        Assert.Equal("reset synced", host.Run());
    }

    [Fact]
    public void A_cut_follows_what_was_committed_while_its_view_opened_and_is_dated_before()
    {
        var host = Following();
        _open.Clear();
        var openedAt = 0L;
        host.Views = request =>
        {
            if (request is OpenView)
            {
                _ring.Commit(Put("k", 1));
                openedAt = host.RingTime;
            }

            return Serve(request);
        };

        Assert.EndsWith("k=1 cut", host.Run(6), StringComparison.Ordinal);
        Assert.Equal(new WatchCut(Assert.Single(_open), openedAt), CutsOf(host)[^1]);
    }

    [Theory]
    [InlineData(true, 1, 1.2, true)]
    [InlineData(true, 100, 1.2, true)]
    [InlineData(true, 100, 0.8, false)]
    [InlineData(false, 100, 1.2, false)]
    public void Only_a_follower_that_reads_is_behind_while_a_change_has_waited_for_a_second(
        bool isFollower, int keys, double wait, bool isBehind)
    {
        var host = isFollower ? Follow() : ModelHost.Stream(_ring);
        host.Run(2);
        host.IsReading = false;
        _ring.Commit(Put("k", 1));
        host.Run(2);

        for (var key = 0; key < keys; key++)
            _ring.Commit(Put($"k{key}", 2 + key));
        host.Run(wait);
        Assert.False(host.IsFollowerBehind);

        var wasBehind = false;
        host.Meanwhile = () => wasBehind |= host.IsFollowerBehind;
        host.IsReading = true;
        host.Run();
        Assert.Equal((isBehind, false), (wasBehind, host.IsFollowerBehind));
    }

    [Fact]
    public void An_idle_ring_gets_a_cut_every_five_seconds()
    {
        var host = Following();

        for (var second = 0; second < 31; second++)
        {
            _open.Clear();
            host.Run(1);
        }

        Assert.Equal(7, CutsOf(host).Count);
        Assert.All(
            _asked.OfType<OpenView>(),
            open => Assert.Equal((ViewPurpose.Cut, ViewRank.Admin), (open.Purpose, open.Rank)));
    }

    [Fact]
    public void A_ring_without_transactions_gets_cuts_without_views()
    {
        var host = Follow();
        host.Views = _ => new ViewNotNeeded();

        host.Run(11);

        Assert.Equal([null, null, null], CutsOf(host).Select(cut => cut.View));
    }

    [Fact]
    public void A_slow_follower_keeps_its_one_view_and_a_stalled_one_loses_it_with_its_stream()
    {
        var host = Following();

        host.Run(Cuts.MaxHold.TotalSeconds - 1);
        Assert.Equal(Assert.Single(CutsOf(host)).View, Assert.Single(_open));
        Assert.True(_asked.OfType<RenewView>().Count() > Cuts.MaxHold / ViewRequest.Lifetime);

        host.Run(10);
        Assert.Contains("has not closed its view", Assert.IsType<Unavailable>(host.Last).Detail);
        Assert.Empty(_open);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 20)]
    public void After_a_failed_view_the_stream_goes_on_and_tries_again(bool isAnswered, int seconds)
    {
        var host = Follow();
        host.Views = _ => isAnswered ? new Unavailable("no room", TimeSpan.Zero) : null;
        host.Run();
        _ring.Commit(Put("k", 1));
        Assert.Equal("k=1 synced", host.Run());

        host.Views = Serve;

        Assert.Contains("cut", host.Run(seconds), StringComparison.Ordinal);
    }

    [Fact]
    public void A_view_that_opens_after_its_stream_has_ended_is_closed()
    {
        var host = Follow();
        host.Views = request =>
        {
            if (request is OpenView)
                host.Close(last: null);
            return Serve(request);
        };

        host.Run();

        Assert.Equal([typeof(OpenView), typeof(CloseView)], _asked.Select(request => request.GetType()));
        Assert.Empty(_open);
    }

    private static Version V(int number) => Version.Of(number, 0, 0);

    private static List<WatchCut> CutsOf(ModelHost host) =>
        [.. host.Sent.OfType<WatchSynced>().Select(synced => synced.Cut).OfType<WatchCut>()];

    private ModelHost Follow() => new(
        _ring, new WatchPrefix(Key.Of("k"), null, ModelHost.Defaults.Watch.Timeout) { FollowerRank = ViewRank.Admin })
    {
        Views = Serve,
    };

    private ModelHost Following()
    {
        var host = Follow();
        Assert.Equal("reset synced cut", host.Run());
        return host;
    }

    private ClientReply Serve(ViewRequest request)
    {
        _asked.Add(request);
        if (request is OpenView)
        {
            _open.Add(V(_asked.Count));
            return new ViewOpen(_open[^1]);
        }

        if (request is CloseView close)
            _open.Remove(close.Id);
        return request is RenewView renew && _open.Contains(renew.Id) ? new ViewOpen(renew.Id) : new ViewClosed();
    }
}
