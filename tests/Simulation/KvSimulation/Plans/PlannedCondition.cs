namespace KvSimulation.Plans;

/// <summary>The condition of a write. Tags are known only during the run; without one the key must be absent.</summary>
internal enum PlannedCondition
{
    None,
    Absent,
    Present,

    /// <summary>The tag of the last answer to any client, which is usually the current one.</summary>
    LatestTag,

    /// <summary>The tag of the last answer to this client, which is often stale.</summary>
    OwnTag,

    /// <summary>In a transaction: the value of the last answer to any client.</summary>
    LatestValue,
}
