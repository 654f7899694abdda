namespace KvSimulation.Plans;

/// <summary>An ambush that waits until some node saves its ring or its watermarks.</summary>
internal abstract record SaveAmbush(FaultKinds Kind, TimeSpan Patience) : Ambush(Kind, Patience);

/// <summary>Kills a node, or cuts its power, just before or just after it saves the file.</summary>
/// <param name="Skips">The saves that pass first, or the first node to learn of a change would always be hit.</param>
internal sealed record CrashAtSave(FaultKinds Kind, SavedFile File, bool IsAfter, int Skips, TimeSpan Patience)
    : SaveAmbush(Kind, Patience)
{
    public override string ToString() =>
        $"crash {(IsAfter ? "after" : "before")} saving the {File.ToString().ToLowerInvariant()}";
}

/// <summary>
/// A member crashes just before it saves a switch. Clients write for the fault's length. Then a node that has gained
/// partitions loses its disk, all others crash, and the nodes return in any order.
/// </summary>
internal sealed record LossAtSwitch(MemberChange Loss, TimeSpan Patience)
    : SaveAmbush(FaultKinds.Loss | FaultKinds.Crash, Patience)
{
    public override string ToString() => $"{Loss.Name} after a member has missed the next switch";
}

internal enum SavedFile
{
    Ring,
    Watermarks,
}
