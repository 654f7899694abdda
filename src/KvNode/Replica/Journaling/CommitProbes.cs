namespace KvNode.Replica.Journaling;

/// <summary>
/// The <see cref="StorageProbe"/>s inside the <see cref="Journal"/>. A probe shares the fate of the next group, as a
/// write would, so it costs a busy node nothing.
/// </summary>
internal sealed class CommitProbes
{
    private readonly List<StorageProbe> _waiting = [];
    private readonly List<StorageProbe> _committing = [];
    private readonly List<StorageProbe> _applying = [];

    public bool AreWaiting => _waiting.Count > 0;

    public void Add(StorageProbe probe) => _waiting.Add(probe);

    /// <summary>A group is on its way to the log.</summary>
    public void JoinCommit() => Move(_waiting, _committing);

    /// <summary>The log has that group, and the state is about to get it.</summary>
    public void Committed() => Move(_committing, _applying);

    public void Applied() => Answer(_applying, failure: null);

    public void Fail(string reason)
    {
        Answer(_applying, reason);
        Answer(_committing, reason);
        Answer(_waiting, reason);
    }

    private static void Move(List<StorageProbe> from, List<StorageProbe> to)
    {
        to.AddRange(from);
        from.Clear();
    }

    private static void Answer(List<StorageProbe> probes, string? failure)
    {
        foreach (var probe in probes)
            probe.Answer(failure);
        probes.Clear();
    }
}
