namespace KvHttp.Load;

/// <summary>A request that waits for a <see cref="FairWindow"/>. It completes with its turn, or a refusal.</summary>
internal sealed class QueuedWork(Flow flow, Work work, TimeSpan arrived, TimeSpan timeout)
    : TaskCompletionSource<Turn>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    public Flow Flow => flow;

    public Work Work => work;

    public TimeSpan Arrived => arrived;

    public TimeSpan Timeout => timeout;

    /// <summary>The window in which the request must go on waiting; null = its result is final.</summary>
    public FairWindow? MovedTo { get; set; }

    /// <summary>A write that started later might end with an unknown outcome; a refusal is safe to retry.</summary>
    public TimeSpan MaxWait => TimeSpan.FromMilliseconds(Math.Max(0, (long)timeout.TotalMilliseconds / 2));
}
