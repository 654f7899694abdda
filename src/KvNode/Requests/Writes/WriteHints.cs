namespace KvNode.Requests;

/// <summary>The hints that a write leaves when it ends.</summary>
internal static class WriteHints
{
    /// <param name="missed">Positions in the preference list. The ring may have no node for some.</param>
    /// <param name="from">The request's <c>from</c>.</param>
    public static void ForMissed(
        Replication replication, Entry entry, PreferenceList replicas, IEnumerable<int> missed, int from)
    {
        foreach (var replica in missed)
        {
            if (replica < replicas.Count)
                replication.Hints?.Add(replicas[replica], entry, from);
        }
    }

    /// <summary>Keeps a move's copy fresh, so that little is left to catch up on after the switch.</summary>
    public static void ForNewOwners(Replication replication, Entry entry, PreferenceList replicas)
    {
        if (replication.Ring.Next is not { } next)
            return;
        var copies = replication.Settings.ReplicasIn(next);
        foreach (var owner in next.Replicas(entry.Key, copies).AsSpan())
        {
            if (!replicas.Contains(owner))
                replication.Hints?.Add(owner, entry, copies);
        }
    }
}
