using KvNode.Peers;

namespace KvNode.Tests.Peers;

/// <summary>Times are in milliseconds.</summary>
public sealed class OwnLatencyTests
{
    private readonly OwnLatency _latency = new();

    [Theory]
    [InlineData(2)]
    [InlineData(3, 100, 1)]
    [InlineData(102, 100, 100)]
    [InlineData(3, 100, 1, 100, 1)]
    [InlineData(102, 100, 1, 100, 100)]
    public void It_is_a_commit_and_the_round_trip_to_a_majority(int announced, params int[] roundTrips)
    {
        _latency.Sample(roundTrips.Select(Ms), commit: Ms(2));

        Assert.Equal(Ms(announced), _latency.Announced);
    }

    [Theory]
    [InlineData(100, OwnLatency.Window / 2, 20)]
    [InlineData(100, OwnLatency.Window, 100)]
    [InlineData(1, 1, 20)]
    [InlineData(1, OwnLatency.Window / 2, 1)]
    [InlineData(24, OwnLatency.Window, 20)]
    [InlineData(16, OwnLatency.Window, 20)]
    public void It_follows_only_a_large_and_lasting_change(int commit, int samples, int announced)
    {
        foreach (var sample in Enumerable.Repeat(20, OwnLatency.Window).Concat(Enumerable.Repeat(commit, samples)))
            _latency.Sample([], Ms(sample));

        Assert.Equal(Ms(announced), _latency.Announced);
    }

    private static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
