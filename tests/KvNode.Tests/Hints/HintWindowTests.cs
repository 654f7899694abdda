using KvNode.Hints;

namespace KvNode.Tests.Hints;

public sealed class HintWindowTests
{
    private const int KiB = 1 << 10;

    [Theory]
    [InlineData(1, 100_000, false, 1_024)]
    [InlineData(1, 100_000, true, 1_024)]
    [InlineData(600, 100_000, false, 1_024)]
    [InlineData(1, 1_000, false, 256)]
    [InlineData(300, 100_000, true, 64)]
    public void Batches_grow_until_they_delay_others(int latency, double kibPerSecond, bool isPeerBusy, int expected)
    {
        var window = HintWindow.Start(1_024 * KiB);

        for (var i = 0; i < 20; i++)
            window = window.After(TimeSpan.FromMilliseconds(latency + window.Bytes / kibPerSecond), isPeerBusy);

        Assert.Equal(expected * KiB, window.Bytes);
    }

    [Fact]
    public void A_batch_that_has_queued_halves_the_next() => Assert.Equal(
        256 * KiB,
        new HintWindow(512 * KiB, 512 * KiB, TimeSpan.Zero).After(TimeSpan.FromSeconds(1), isPeerBusy: false).Bytes);

    [Fact]
    public void A_small_setting_is_kept() =>
        Assert.Equal(100, HintWindow.Start(100).After(TimeSpan.Zero, isPeerBusy: false).Bytes);
}
