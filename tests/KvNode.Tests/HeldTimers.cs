namespace KvNode.Tests;

/// <summary>
/// Keeps all timers from firing by occupying the scheduler's only thread. What a test sends meanwhile arrives before
/// any deadline, however short that is and however busy the machine.
/// </summary>
internal sealed class HeldTimers : IDisposable
{
    private readonly TaskCompletionSource _released = new();

    public HeldTimers(ActorSystem system)
    {
        var held = new TaskCompletionSource();
        system.Scheduler.Advanced.ScheduleOnce(TimeSpan.FromMilliseconds(1), () =>
        {
            held.SetResult();
            _released.Task.Wait();
        });
        Assert.True(held.Task.Wait(Eventually.Patience), "the scheduler does not run");
    }

    public void Release() => _released.TrySetResult();

    public void Dispose() => Release();
}
