namespace KvSimulation.Plans;

/// <summary>What refuses at random while a run is under load.</summary>
[Flags]
internal enum RefusalKinds
{
    None = 0,

    /// <summary>The journal's queue is full, most often for a key whose earlier write is still under way.</summary>
    Journal = 1,

    All = Journal,
}
