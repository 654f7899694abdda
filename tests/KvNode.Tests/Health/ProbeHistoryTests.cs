using KvNode.Health;

namespace KvNode.Tests.Health;

/// <summary>
/// A script has one letter for each probe, and is repeated: <c>.</c> succeeds at once, <c>x</c> fails at once, a digit
/// succeeds after this many seconds, and <c>h</c> hangs.
/// </summary>
public sealed class ProbeHistoryTests
{
    private readonly ProbeHistory _history = new(deadline: TimeSpan.FromSeconds(2));
    private readonly List<StorageState> _states = [StorageState.Well];
    private (int Took, int Left)? _underWay;
    private int _probes;

    [Theory]
    [InlineData(".", "Well")]
    [InlineData("1", "Well")]
    [InlineData("2", "Well")]
    [InlineData("x.........", "Well")]
    [InlineData("x.", "Well")]
    [InlineData("9.........", "Well")]
    [InlineData("xxxxxxxxxx.....", "Well")]
    [InlineData("3", "Well Slow")]
    [InlineData("9", "Well Slow")]
    [InlineData("xxxx.", "Well Slow")]
    [InlineData("333.", "Well Slow")]
    [InlineData("x", "Well Failing")]
    [InlineData("h", "Well Failing")]
    public void An_hour_of_the_same_storage_changes_the_state_at_most_once(string script, string states)
    {
        Run(script, seconds: 3600);

        Assert.Equal(states, string.Join(' ', _states));
    }

    [Theory]
    [InlineData("x")]
    [InlineData("h")]
    [InlineData("3")]
    public void An_idle_node_finds_out_within_25_seconds_but_not_within_ten(string script)
    {
        Run(".", seconds: 60);

        Run(script, seconds: 10);
        Assert.Equal(StorageState.Well, _history.State);
        Run(script, seconds: 15);
        Assert.NotEqual(StorageState.Well, _history.State);
    }

    [Fact]
    public void Healthy_storage_is_probed_every_five_seconds()
    {
        Run(".", seconds: 60);

        Assert.Equal(12, _probes);
    }

    [Fact]
    public void A_fault_ends_only_with_five_good_probes_in_a_row()
    {
        Run("x", seconds: 30);
        Assert.Equal("it failed", _history.Cause);

        Run("....x", seconds: 60);
        Assert.Equal(StorageState.Failing, _history.State);
        Run(".", seconds: 5);
        Assert.Equal((StorageState.Well, null), (_history.State, _history.Cause));
    }

    [Fact]
    public void Storage_that_comes_back_slow_is_no_longer_failing()
    {
        Run("x", seconds: 30);
        Run("3", seconds: 30);

        Assert.Equal([StorageState.Well, StorageState.Failing, StorageState.Slow], _states);
    }

    [Fact]
    public void A_pause_of_the_process_is_one_late_probe()
    {
        Run("h", seconds: 5);
        _history.OnSucceeded(TimeSpan.FromHours(1));
        Run(".", seconds: 60);

        Assert.Equal([StorageState.Well], _states);
    }

    [Fact]
    public void Only_a_lost_probe_is_sent_again_while_it_is_unanswered()
    {
        Run("h", seconds: 60);
        Assert.Equal(1, _probes);

        _history.OnLost();
        Assert.True(_history.OnTick());
    }

    [Fact]
    public void A_suspension_ends_a_fault_which_is_then_found_anew()
    {
        Run("x", seconds: 30);

        _history.Suspend();
        Run("x", seconds: 30);

        Assert.Equal([StorageState.Well, StorageState.Failing, StorageState.Well, StorageState.Failing], _states);
    }

    private void Run(string script, int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            if (_underWay is var (took, left))
                _underWay = left > 1 ? (took, left - 1) : Succeed(took);
            if (_history.OnTick())
                Begin(script[_probes++ % script.Length]);
            if (_history.State != _states[^1])
                _states.Add(_history.State);
        }
    }

    private void Begin(char probe)
    {
        if (probe == 'x')
            _history.OnFailed("it failed");
        else if (probe != 'h')
            _underWay = probe == '.' ? Succeed(0) : (probe - '0', probe - '0');
    }

    private (int, int)? Succeed(int took)
    {
        _history.OnSucceeded(TimeSpan.FromSeconds(took));
        return null;
    }
}
