using KvNode.Clock;

namespace KvNode.Tests.Clock;

public sealed class HungCeilingTests
{
    private static readonly ClockSettings Settings =
        new(MaxDrift: TimeSpan.FromSeconds(60), CeilingWindow: TimeSpan.FromMilliseconds(300));

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();

    [Fact]
    public async Task A_save_that_hangs_holds_up_neither_requests_nor_later_timers()
    {
        using var clock = new HybridClock(_time, _ceiling, 1, Settings);
        using var hangs = new ManualResetEventSlim();
        using var thawed = new ManualResetEventSlim();
        _ceiling.OnSave = () =>
        {
            hangs.Set();
            thawed.Wait();
        };
        _time.Milliseconds += 1_000;
        var timer = Task.Run(_time.FireTimers);
        try
        {
            await Eventually.Holds(() => hangs.IsSet, "the timer saves");

            Assert.False(await Task.Run(() => clock.TryNext(out _)).WaitAsync(Eventually.Patience));
            await Task.Run(_time.FireTimers).WaitAsync(Eventually.Patience);
            Assert.Equal("the clock cannot save its ceiling: the disk does not answer", clock.Hindrance);
        }
        finally
        {
            thawed.Set();
        }

        await timer;
        Assert.True(clock.TryNext(out _));
        Assert.Null(clock.Fault);
    }
}
