using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>The tags that the clients were last told, from which they make their conditions.</summary>
internal sealed class KnownTags
{
    private readonly Dictionary<string, ulong?> _latest = [];
    private readonly Dictionary<(string Key, int Client), ulong?> _own = [];

    public void Learn(Operation operation)
    {
        if (!operation.IsDecided || operation is { Kind: OperationKind.Add, Version: null })
            return;
        var isDeleted = operation is { Kind: OperationKind.Delete, IsAcknowledged: true };
        _latest[operation.Key] = _own[(operation.Key, operation.Client)] = isDeleted ? null : operation.Version;
    }

    /// <summary>An expiry change always needs a value, so its 404 is a failed condition here.</summary>
    public Precondition? ConditionOf(PlannedOperation planned) =>
        planned.Kind == OperationKind.Expire && AsPlanned(planned)?.Tag is null
            ? Precondition.Present
            : AsPlanned(planned);

    private Precondition? AsPlanned(PlannedOperation planned) => planned.Condition switch
    {
        PlannedCondition.Absent => Precondition.Absent,
        PlannedCondition.Present => Precondition.Present,
        PlannedCondition.LatestTag => Matching(_latest.GetValueOrDefault(planned.Key)),
        PlannedCondition.OwnTag => Matching(_own.GetValueOrDefault((planned.Key, planned.Client))),
        _ => null,
    };

    private static Precondition Matching(ulong? tag) =>
        tag is { } known ? Precondition.Match(known) : Precondition.Absent;
}
