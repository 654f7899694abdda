using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>A stream that has missed reports. Its client has <c>k0</c> and <c>k1</c>; a log holds 100 keys.</summary>
public sealed class BackfillTests
{
    private const long Day = 86_400_000;

    private readonly ModelRing _ring = new(logSize: 13_300);
    private readonly ModelHost _host;

    public BackfillTests()
    {
        _ring.Commit(Put("k0", 1));
        _ring.Commit(Put("k1", 1));
        _host = ModelHost.Stream(_ring);
        Assert.Equal("reset k0=1 k1=1 synced", _host.Run());
        ForgetRecentReads();
    }

    [Fact]
    public void A_rolling_restart_and_a_pause_after_it_repeat_nothing()
    {
        for (var node = 0; node < 3; node++)
        {
            _ring.Restart(node);
            Assert.Equal("synced", _host.Run());
        }

        _ring.Down[1] = new("is paused");
        _ring.Commit(Tombstone("k1", 2), 0, 2);
        AssertResumedAndOpenGet("-k1 synced");
    }

    [Theory]
    [InlineData(2, "-k1 synced")]
    [InlineData(3, "k0=1 -k1 synced")]
    public void Keys_are_repeated_only_if_all_their_owners_have_lost_their_logs(int restarts, string events)
    {
        _ring.Commit(Tombstone("k1", 2), 0, 1);
        Restart(restarts);
        AssertResumedAndOpenGet(events);
    }

    [Theory]
    [InlineData(2, "-k1 synced")]
    [InlineData(3, "reset k0=1 synced")]
    public void A_collected_tombstone_is_reported_by_one_owner_or_resets(int restarts, string events)
    {
        _ring.Grace = TimeSpan.FromSeconds(1);
        _ring.Commit(Tombstone("k1", 2));
        _ring.Commit(Purge("k1", 2));
        Restart(restarts);
        AssertResumedAndOpenGet(events);
    }

    [Theory]
    [InlineData(9, "k0=1 k1=2 synced")]
    [InlineData(10, "reset k0=1 k1=2 synced")]
    public void A_value_that_lives_as_long_as_the_grace_may_expire_without_a_trace(int days, string events)
    {
        _ring.Commit(Put("k1", 2, expiresAt: days * Day));
        ForgetRecentReads();
        Restart(3);
        AssertResumedAndOpenGet(events);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void Without_fsync_a_majority_that_restarts_at_once_resets(int restarts, bool resets)
    {
        _ring.IsDurable = false;
        Restart(restarts);
        Assert.Equal(resets, ModelHost.Stream(_ring, _host.Tokens[^1]).Run().Split().Contains("reset"));
    }

    [Theory]
    [InlineData(1, "synced")]
    [InlineData(2, "reset k0=1 k1=1 synced")]
    public void Lost_disks_reset_only_if_they_are_a_majority(int disks, string events)
    {
        for (var node = 0; node < disks; node++)
            _ring.LoseDisk(node);
        _host.EnterEra();
        Assert.Equal(events, _host.Run());
    }

    [Fact]
    public void A_listing_is_void_if_its_guarantor_restarts_before_it_has_reported()
    {
        _ring.Commit(Put("k2", 2), 1);
        _ring.Restart(1);
        _host.Poll();
        _ring.Commit(Put("k2", 2), 0);
        _host.Meanwhile = () =>
        {
            _host.Meanwhile = () => { };
            _ring.Restart(0);
            _ring.Down[0] = new("is down");
        };
        Assert.Equal("k2=2 synced", _host.Run());
    }

    [Fact]
    public void A_backlog_that_has_left_the_logs_is_listed_from_its_lowest_version()
    {
        _ring.Commit(Tombstone("k1", 2));
        for (var i = 3; i <= 1000; i++)
        {
            _ring.Commit(Put($"k{i}", i));
            _host.Poll();
        }

        string[] expected = ["-k1", .. Enumerable.Range(3, 998).Select(i => $"k{i}={i}"), "synced"];
        Assert.Equal(expected.Order(), _host.Run().Split().Distinct().Order());
    }

    [Fact]
    public void A_load_under_another_prefix_that_overruns_the_logs_resets_nothing()
    {
        _ring.Commit(Tombstone("k1", 2));
        for (var i = 3; i <= 1000; i++)
            _ring.Commit(Put($"other{i}", i));
        AssertResumedAndOpenGet("k0=1 -k1 synced");
    }

    [Fact]
    public void A_token_keeps_the_cursor_of_a_node_that_is_away()
    {
        _ring.Down[2] = new("is paused");
        var resumed = ModelHost.Stream(_ring, _host.Tokens[^1]);
        resumed.Run();
        _ring.Down.Clear();
        Restart(2);
        Assert.Equal("synced", ModelHost.Stream(_ring, resumed.Tokens[^1]).Run());
    }

    [Fact]
    public void A_node_that_cannot_list_is_asked_ever_less_often()
    {
        _ring.Unreadable.Add(0);
        Restart(1);
        _host.Run(100);
        Assert.False(_host.IsClosed);
        Assert.InRange(_ring.Pages, 10, 20);
    }

    /// <summary>They would hide repeats.</summary>
    private void ForgetRecentReads() => _host.Run(10.5);

    private void Restart(int nodes)
    {
        for (var node = 0; node < nodes; node++)
            _ring.Restart(node);
    }

    private void AssertResumedAndOpenGet(string events)
    {
        Assert.Equal(events, ModelHost.Stream(_ring, _host.Tokens[^1]).Run());
        Assert.Equal(events, _host.Run());
    }
}
