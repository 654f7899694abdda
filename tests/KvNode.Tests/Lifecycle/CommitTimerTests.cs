using KvNode.Lifecycle;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Lifecycle;

public sealed class CommitTimerTests
{
    [Theory]
    [InlineData(100, 800, double.PositiveInfinity)]
    [InlineData(1_000_000, 200, double.PositiveInfinity)]
    [InlineData(1_000_000, 800, 2e6)]
    public void The_rate_of_a_disk_leaves_out_its_syncs(int bytes, int milliseconds, double rate)
    {
        var time = new FakeTimeProvider();
        var timer = new CommitTimer(time);

        foreach (var (size, took) in new[] { (0, 300), (bytes, milliseconds) })
        {
            timer.Start();
            time.Advance(TimeSpan.FromMilliseconds(took));
            timer.Stop(size);
        }

        Assert.Equal(rate, timer.BytesPerSecond);
    }
}
