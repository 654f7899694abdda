namespace KvNode.Repair;

/// <summary>Why a node fetches or hands over whole partitions.</summary>
internal enum TransferStage
{
    /// <summary>It has lost its data.</summary>
    Refilling,

    /// <summary>The ring was founded from backups, and it fetches what the others hold of its partitions.</summary>
    Restoring,

    /// <summary>It copies the partitions that a move will give it.</summary>
    Copying,

    /// <summary>The ring has switched, and it fetches what was written during the copy.</summary>
    CatchingUp,

    /// <summary>It removes the partitions that a move has taken from it.</summary>
    CleaningUp,
}
