namespace KvNode.Ring;

/// <summary>
/// The number in the ring's text that says what its nodes may store. It only rises. A ring stays only at
/// <see cref="Initial"/>, <see cref="Zones"/> and <see cref="Vetoes"/>. The others occur in older data folders, and
/// <see cref="RingState.Raised"/> lifts them.
/// </summary>
internal enum RingLevel
{
    /// <summary>The ring has no identity yet, since its founders have not all met.</summary>
    Initial,

    /// <summary>The ring has an identity, holds the number of copies, and records accepted losses.</summary>
    Identified,

    /// <summary>Replicas make and close promises, and entries keep tags.</summary>
    Conditions,

    /// <summary>Nodes may have zones in the ring.</summary>
    Zones,

    /// <summary>A transaction has written: entries may carry intents, and tables may hold hidden keys.</summary>
    Transactions,

    /// <summary>Transactions may also veto views.</summary>
    Vetoes,
}
