namespace Simulator;

/// <summary>A timer of a <see cref="SimulatedTimeProvider"/>.</summary>
internal sealed class SimulatedTimer(SimulatedProcess process, Action callback) : ITimer
{
    private WorldEvent? _next;
    private TimeSpan _period;
    private bool _isDisposed;

    public bool Change(TimeSpan dueTime, TimeSpan period)
    {
        if (_isDisposed)
            return false;
        CallOff();
        _period = period;
        if (dueTime != Timeout.InfiniteTimeSpan)
            Schedule(dueTime);
        return true;
    }

    public void Dispose()
    {
        _isDisposed = true;
        CallOff();
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    private void Schedule(TimeSpan after) => _next = process.SetTimer(after, Fire);

    private void Fire()
    {
        if (_isDisposed)
            return;
        _next = null;
        if (_period > TimeSpan.Zero)
            Schedule(_period);
        callback();
    }

    private void CallOff()
    {
        if (_next is { } waiting)
            process.World.Cancel(waiting);
        _next = null;
    }
}
