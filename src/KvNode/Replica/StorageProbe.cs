namespace KvNode.Replica;

/// <summary>A trial commit or read, by which a node finds out whether its storage works.</summary>
/// <param name="Asker">Gets the <see cref="ProbeResult"/>.</param>
/// <param name="SentAt">A timestamp of the node's steady clock.</param>
internal sealed record StorageProbe(ProbeKind Kind, IActorRef Asker, long SentAt)
{
    /// <param name="failure">Null if the probe has succeeded.</param>
    public void Answer(string? failure) => Asker.Tell(new ProbeResult(this, failure), ActorRefs.NoSender);
}

/// <param name="Failure">Null if the probe has succeeded.</param>
internal sealed record ProbeResult(StorageProbe Probe, string? Failure);

internal enum ProbeKind
{
    Commit,
    Read,
}
