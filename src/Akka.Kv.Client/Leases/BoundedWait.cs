namespace Akka.Kv.Client.Leases;

internal static class BoundedWait
{
    /// <summary>Waits for work that reports its own failures, and that goes on after the limit.</summary>
    /// <param name="limit">In real time, so that a test's stopped clock cannot make a caller hang.</param>
    public static async Task<bool> EndsWithinAsync(this Task work, TimeSpan limit)
    {
        await work.WaitAsync(limit, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }
}
