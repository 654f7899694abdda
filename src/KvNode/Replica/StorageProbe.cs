namespace KvNode.Replica;

/// <summary>A trial commit or read, by which a node finds out whether its storage works.</summary>
/// <param name="Asker">Gets the <see cref="ProbeResult"/>.</param>
/// <param name="SentAt">A timestamp of the node's monotonic clock.</param>
internal sealed record StorageProbe(ProbeKind Kind, IActorRef Asker, long SentAt)
{
    /// <param name="failure">Null if the probe has succeeded.</param>
    public void Answer(string? failure, bool isDamage = false) =>
        Asker.Tell(new ProbeResult(this, failure, isDamage), ActorRefs.NoSender);
}

/// <param name="Failure">Null if the probe has succeeded.</param>
/// <param name="IsDamage">The read has met damage, which is a fault of its own and costs only some keys.</param>
internal sealed record ProbeResult(StorageProbe Probe, string? Failure, bool IsDamage = false);

internal enum ProbeKind
{
    Commit,
    Read,

    /// <summary>Repeats the reads that have failed. It also fails if any other read has, since the last one.</summary>
    Retry,
}
