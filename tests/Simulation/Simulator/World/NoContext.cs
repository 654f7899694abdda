namespace Simulator;

/// <summary>
/// As long as it is not disposed, its thread has no synchronization context: with one, or with another one than that of
/// the code that runs, continuations go to the thread pool.
/// </summary>
internal readonly struct NoContext : IDisposable
{
    private readonly SynchronizationContext? _outer;

    private NoContext(SynchronizationContext? outer) => _outer = outer;

    public static NoContext Enter()
    {
        var outer = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        return new NoContext(outer);
    }

    public void Dispose() => SynchronizationContext.SetSynchronizationContext(_outer);
}
