namespace KvNode.Ring;

/// <summary>
/// What all nodes of a ring understand. A node uses a new message, ring field or format only if the ring
/// <see cref="RingState.Allows"/> its level. The level only rises, and a node that lacks it cannot read the ring.
/// </summary>
internal enum RingLevel
{
    /// <summary>Some node may run a release that announces no level.</summary>
    Initial,

    /// <summary>The ring has an identity, holds the number of copies, and records accepted losses.</summary>
    Identified,

    /// <summary>Replicas make promises, and entries keep tags. The first conditional write asks for it.</summary>
    Conditions,

    /// <summary>Nodes have zones in the ring. Applying zones asks for it.</summary>
    Zones,

    /// <summary>Entries carry intents, and tables hold hidden keys. The first transaction that writes asks.</summary>
    Transactions,

    /// <summary>Pages through a view heed vetoes. The first transaction that needs a veto asks.</summary>
    Vetoes,
}
