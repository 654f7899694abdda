namespace KvHttp.Load;

/// <summary>A request in the <see cref="FairQueue"/>. It completes with its turn, or a refusal.</summary>
internal sealed class QueuedWork(Flow flow, Work work, TimeSpan arrived, TimeSpan timeout)
    : TaskCompletionSource<Turn>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    public Flow Flow { get; set; } = flow;

    public LinkedListNode<QueuedWork> Place => field ??= new(this);

    public Work Work => work;

    public TimeSpan Arrived => arrived;

    public TimeSpan Deadline => arrived + timeout;

    /// <summary>A write that started later might end with an unknown outcome; a refusal is safe to retry.</summary>
    public TimeSpan MaxWait => TimeSpan.FromMilliseconds(Math.Max(0, (long)timeout.TotalMilliseconds / 2));
}
