using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>The tags and values that the clients were last told, from which they make their conditions.</summary>
internal sealed class KnownTags
{
    private readonly Dictionary<string, ulong?> _latest = [];
    private readonly Dictionary<(string Key, int Client), ulong?> _own = [];
    private readonly Dictionary<string, string?> _values = [];

    public void Learn(Operation operation)
    {
        if (!operation.IsDecided || operation is { Kind: OperationKind.Add, Version: null })
            return;
        var isDeleted = operation is { Kind: OperationKind.Delete, IsAcknowledged: true };
        _latest[operation.Key] = _own[(operation.Key, operation.Client)] = isDeleted ? null : operation.Version;
        if (operation is { IsAcknowledged: true, Kind: not OperationKind.Expire })
            _values[operation.Key] = operation.Value;
    }

    public void Learn(RecordedCall call)
    {
        var told = call.Parts.Where(one => call.IsAcknowledged || one is { HasFailed: true, IsNotAdded: false });
        foreach (var part in told)
        {
            var isDeleted = part is { Kind: OperationKind.Delete, HasFailed: false };
            if (part is not { Kind: OperationKind.Add, HasFailed: false, Tag: null })
                _latest[part.Key] = _own[(part.Key, call.Client)] = isDeleted ? null : part.Tag;
            if (call.IsAcknowledged)
                _values[part.Key] = part.Value;
        }
    }

    /// <summary>An expiry change always needs a value, so its 404 is a failed condition here.</summary>
    public Precondition? ConditionOf(PlannedOperation planned)
    {
        var condition = AsPlanned(planned.Condition, planned.Key, planned.Client);
        return planned.Kind == OperationKind.Expire && condition?.Tag is null ? Precondition.Present : condition;
    }

    public IReadOnlyList<KeyPart> PartsOf(PlannedTransaction planned) =>
    [
        .. planned.Steps.Select(step => new KeyPart(step.Kind, step.Key)
        {
            Value = step.Kind == OperationKind.Put ? step.Value ?? ValueOf(step, planned.Number) : null,
            Condition = AsPlanned(step.Condition, step.Key, planned.Client),
            IfValue = step.Condition == PlannedCondition.LatestValue ? _values.GetValueOrDefault(step.Key) : null,
            By = step.Kind == OperationKind.Add ? step.By : 0,
            Min = step.Min,
            Max = step.Max,
        }),
    ];

    private string ValueOf(PlannedStep put, int number)
    {
        var balance = put.By == 0 ? 0 : TransactionKeys.BalanceOf(_values.GetValueOrDefault(put.Key)) + put.By;
        return TransactionKeys.IsAccount(put.Key) ? TransactionKeys.ValueOf(balance, number) : $"t{number}";
    }

    private Precondition? AsPlanned(PlannedCondition condition, string key, int client) => condition switch
    {
        PlannedCondition.Absent => Precondition.Absent,
        PlannedCondition.Present => Precondition.Present,
        PlannedCondition.LatestTag => Matching(_latest.GetValueOrDefault(key)),
        PlannedCondition.OwnTag => Matching(_own.GetValueOrDefault((key, client))),
        PlannedCondition.LatestValue when _values.GetValueOrDefault(key) is null => Precondition.Absent,
        _ => null,
    };

    private static Precondition Matching(ulong? tag) =>
        tag is { } known ? Precondition.Match(known) : Precondition.Absent;
}
