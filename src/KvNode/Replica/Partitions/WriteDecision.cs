namespace KvNode.Replica;

/// <summary>What a replica does with an incoming entry.</summary>
public enum WriteDecision
{
    /// <summary>The entry is newer than any that is stored or being journaled: journal it.</summary>
    Journal,

    /// <summary>The entry is stored, or was stored and read before a newer one replaced it: acknowledge it.</summary>
    AlreadyHeld,

    /// <summary>
    /// The same or a newer entry is being journaled: decide when that write ends. Until then reads see the old entry,
    /// so the replica cannot yet promise that a version will never be read.
    /// </summary>
    Wait,

    /// <summary>A newer entry is stored.</summary>
    Superseded,
}
