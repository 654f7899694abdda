namespace KvSimulation.Plans;

/// <summary>Whether a run has conditional writes.</summary>
internal enum ConditionUse
{
    None,
    Mixed,

    /// <summary>Clients send them, but the nodes' tables keep no tags, so all must be refused.</summary>
    Refused,
}
