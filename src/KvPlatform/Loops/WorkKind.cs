namespace KvPlatform.Loops;

/// <summary>When and where a <see cref="Loop"/> runs a piece of work.</summary>
internal enum WorkKind : byte
{
    /// <summary>In the order of its arrival.</summary>
    Prompt,

    /// <summary>Once no other work is left. It can then serve much at a time, as a link fills its parcel.</summary>
    Gathering,

    /// <summary>
    /// Prompt work that may call <see cref="Loop.StepAside"/>. While one such piece waits, the pool runs the others,
    /// or each would take a thread of its own.
    /// </summary>
    MayWait,
}
