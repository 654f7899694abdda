namespace KvSimulation.Plans;

/// <summary>What refuses at random while a run is under load.</summary>
[Flags]
internal enum RefusalKinds
{
    None = 0,

    /// <summary>The journal's queue is full, most often for a key whose earlier write is still under way.</summary>
    Journal = 1,

    /// <summary>The disk has too little space for a new value.</summary>
    Space = 2,

    /// <summary>The budget for clients' requests or that for peers' requests is used up.</summary>
    Memory = 4,

    /// <summary>Too many requests or bytes are in flight to a peer.</summary>
    Links = 8,

    All = Journal | Space | Memory | Links,
}
