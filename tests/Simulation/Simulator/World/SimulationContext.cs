namespace Simulator;

/// <summary>
/// The synchronization context of code that is no actor: what such code awaits goes on as work of its process, in the
/// world's thread. It is current only while such code runs.
/// </summary>
internal sealed class SimulationContext : SynchronizationContext
{
    // WAIT_TIMEOUT of the runtime's waits.
    private const int TimedOut = 258;

    private readonly SimulatedProcess _process;

    public SimulationContext(SimulatedProcess process)
    {
        _process = process;
        SetWaitNotificationRequired();
    }

    public override void Post(SendOrPostCallback callback, object? state) =>
        _process.MakeReady(new ActionRunnable(() => Run(() => callback(state))));

    public override void Send(SendOrPostCallback callback, object? state)
    {
        _process.World.VerifyThread();
        Run(() => callback(state));
    }

    public override SynchronizationContext CreateCopy() => this;

    /// <summary>Such code blocks its thread: its process goes on meanwhile.</summary>
    public override int Wait(IntPtr[] waitHandles, bool waitAll, int millisecondsTimeout)
    {
        var result = TimedOut;
        _process.WaitUntil(() => (result = WaitHelper(waitHandles, waitAll, 0)) != TimedOut);
        return result;
    }

    /// <summary>Runs code with this context.</summary>
    public void Run(Action code)
    {
        var outer = Current;
        SetSynchronizationContext(this);
        try
        {
            code();
        }
        finally
        {
            SetSynchronizationContext(outer);
        }
    }
}
