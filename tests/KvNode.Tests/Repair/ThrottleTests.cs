using KvNode.Repair.Exchange;

namespace KvNode.Tests.Repair;

public sealed class ThrottleTests : ActorTest
{
    [Fact]
    public async Task Bytes_are_held_to_the_rate_also_in_portions_too_small_for_a_pause()
    {
        var began = TimeProvider.System.GetTimestamp();
        var throttle = new Throttle(rate: 1_000_000, share: 1, TestNode.In(Sys));

        for (var i = 0; i < 200; i++)
            await throttle.PayAsync(1_000);

        Assert.InRange(TimeProvider.System.GetElapsedTime(began).TotalMilliseconds, 180, 20_000);
    }
}
