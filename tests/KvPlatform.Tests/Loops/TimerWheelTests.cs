using KvPlatform.Loops;

namespace KvPlatform.Tests.Loops;

public sealed class TimerWheelTests : IDisposable
{
    private readonly Loop _loop = new("test", readsSockets: true);

    public void Dispose() => _loop.Dispose();

    [Fact]
    public async Task Timers_ring_on_their_loop_and_never_early()
    {
        int[] delays = [120, 0, 35, 35, 1, 60];

        var rung = await Task.WhenAll(await Work.On(_loop, () => delays.Select(delay => Set(delay).Rung).ToList()));

        Assert.All(rung.Zip(delays), one => Assert.True(one.First.Took.TotalMilliseconds >= one.Second));
        Assert.All(rung, one => Assert.Same(_loop, one.Thread));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_disposed_timer_does_not_ring_and_its_neighbours_do(bool isOnLoop)
    {
        var timers = await Work.On(_loop, () =>
        {
            var set = Enumerable.Range(0, 5).Select(_ => Set(20)).ToList();
            var thread = new Thread(DisposeEven);
            if (isOnLoop)
                DisposeEven();
            thread.Start();
            thread.Join();
            return set;

            void DisposeEven() => set.Where((_, i) => i % 2 == 0).ToList().ForEach(one => one.Timer.Dispose());
        });

        await await Work.On(_loop, () => Set(40).Rung);
        await Task.WhenAll(timers[1].Rung, timers[3].Rung);
        Assert.Equal([false, true, false, true, false], timers.Select(one => one.Rung.IsCompleted));
    }

    [Fact]
    public async Task A_timer_of_a_later_round_rings_only_when_the_loop_ends()
    {
        // One round has 5,120 ms, so the late timer's slot comes up before the other one rings.
        var (late, soon) = await Work.On(_loop, () => (Set(20 * 5120 + 20), Set(50)));
        await soon.Rung;
        Assert.False(late.Rung.IsCompleted);

        _loop.Dispose();

        Assert.Null((await late.Rung).Thread);
    }

    [Fact]
    public async Task A_timer_waits_for_the_tick_that_its_loop_was_given()
    {
        using var coarse = new Loop("coarse", tick: TimeSpan.FromDays(10_000));
        var waiting = await Work.On(coarse, () => Set(1));

        await await Work.On(_loop, () => Set(40).Rung);

        Assert.False(await Work.On(coarse, () => waiting.Rung.IsCompleted));
    }

    [Fact]
    public void Another_thread_gets_no_timer() => Assert.Null(Loop.TrySetTimer(TimeSpan.Zero, _ => { }, null));

    private static (ITimer Timer, Task<(TimeSpan Took, Loop? Thread)> Rung) Set(int milliseconds)
    {
        var rung = new TaskCompletionSource<(TimeSpan, Loop?)>(TaskCreationOptions.RunContinuationsAsynchronously);
        var began = TimeProvider.System.GetTimestamp();
        var timer = Loop.TrySetTimer(
            TimeSpan.FromMilliseconds(milliseconds),
            _ => rung.SetResult((TimeProvider.System.GetElapsedTime(began), Loop.Current)), state: null);
        return (timer!, rung.Task.WaitAsync(Eventually.Patience));
    }
}
