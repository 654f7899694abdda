namespace Simulator.Hooks;

[Replaces("System.Threading.CancellationTokenSource")]
public static class CancellationTokenSourceHooks
{
    /// <summary>
    /// A second call does not take back the first one: Akka.NET calls it once for a source. A table of the timers would
    /// keep all sources, and with them every world.
    /// </summary>
    public static void CancelAfter(CancellationTokenSource source, TimeSpan delay)
    {
        if (VirtualRuntime.Current is { } runtime)
            runtime.Time.CreateTimer(Cancel, source, delay, Timeout.InfiniteTimeSpan);
        else
            source.CancelAfter(delay);
    }

    private static void Cancel(object? source)
    {
        try
        {
            ((CancellationTokenSource)source!).Cancel();
        }
        catch (ObjectDisposedException)
        {
            // Who disposes of a source does not stop this timer, as he would the source's own.
        }
    }
}
