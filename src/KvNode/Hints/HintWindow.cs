namespace KvNode.Hints;

/// <summary>
/// How many bytes the next batch of hints may have. Clients' windows shrink when a replica's queue grows, so batches of
/// a fixed size would take a slow disk or link for themselves. A value.
/// </summary>
/// <param name="Max"><c>kv.hints.batch-size</c>.</param>
/// <param name="Quickest">The time of the quickest batch so far, which stands for the distance to the peer.</param>
internal readonly record struct HintWindow(int Bytes, int Max, TimeSpan Quickest)
{
    /// <summary>A full batch of small values fits, so only the <see cref="HintPace"/> limits those.</summary>
    public const int Smallest = 64 << 10;

    /// <summary>Below the delay that admission tolerates by default, so that hints give way first.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(200);

    public static HintWindow Start(int max) => new(Math.Min(Smallest, max), max, TimeSpan.MaxValue);

    /// <param name="isPeerBusy">Clients' writes wait there, so even the quickest batch may have queued.</param>
    public HintWindow After(TimeSpan took, bool isPeerBusy)
    {
        var quickest = took < Quickest ? took : Quickest;
        var delay = isPeerBusy ? took : took - quickest;
        var bytes = delay > MaxDelay ? Bytes / 2 : delay < MaxDelay / 2 ? 2L * Bytes : Bytes;
        return new((int)Math.Min(Math.Max(bytes, Smallest), Max), Max, quickest);
    }
}
