namespace KvNode.Hints;

/// <summary>Which hints are still worth delivering.</summary>
/// <param name="window">Older hints are dropped.</param>
/// <param name="isReplica">Whether a peer still is one of the replicas that a hint was meant for.</param>
/// <param name="isGone">Whether a peer is no longer in the ring, so that nothing will be delivered to it.</param>
internal sealed class HintRetention(
    TimeSpan window, TimeProvider time, Func<string, Hint, bool> isReplica, Func<string, bool> isGone)
{
    /// <summary>Hints from before this time are too old, in milliseconds since the Unix epoch.</summary>
    public long Horizon => (time.GetUtcNow() - window).ToUnixTimeMilliseconds();

    public bool IsGone(string peer) => isGone(peer);

    public bool IsReplica(string peer, Hint hint) => isReplica(peer, hint);
}
