namespace KvHistory.Transactions;

/// <summary>Between the calls on several keys and what the checkers of single keys know.</summary>
public static class CallProjections
{
    private const int NotAdded = 409;

    /// <summary>
    /// What a transaction is to each of its keys. A refusal counts as writes that never apply, and a 409 is that of the
    /// one increment that it names.
    /// </summary>
    /// <param name="from">The replicas of a key; a transaction uses a majority of them.</param>
    public static IEnumerable<Operation> OperationsOf(RecordedCall call, int from) => call.Parts
        .Where(part => part.IsWrite || (call.IsAcknowledged && part is not { Value: null, Tag: not null }))
        .Select(part => new Operation
        {
            Client = call.Client,
            Node = call.Node,
            Kind = part.Kind,
            Key = part.Key,
            Value = part.Value,
            Condition = part.IsWrite && call.Outcome != Outcome.Refused ? ConditionOf(part) : null,
            Increment = part.Increment is { } add ? add with { IsOfTransaction = true } : null,
            Ack = (from / 2) + 1,
            From = from,
            Outcome = call.Outcome,
            Start = call.Start,
            End = call.End,
            Version = call.IsAcknowledged ? part.Tag : null,
            Status = part.IsNotAdded ? NotAdded : call.Status == NotAdded ? null : call.Status,
            ExpiresAt = part.Kind == OperationKind.Add ? part.SumExpiresAt : part.ExpiresAt,
            ExpirySlack = part.Kind == OperationKind.Add ? 0 : part.ExpirySlack,
            Clocks = call.Clocks,
        });

    /// <param name="operation">With a quorum.</param>
    public static RecordedCall CallOf(Operation operation) => new()
    {
        Kind = CallKind.SingleKey,
        Client = operation.Client,
        Node = operation.Node,
        Parts = [PartOf(operation)],
        Outcome = operation.Outcome,
        Start = operation.Start,
        End = operation.End,
        Status = operation.Status,
        Clocks = operation.Clocks,
    };

    /// <summary>A range over the cluster, as a listing of those keys that it tells about.</summary>
    public static RecordedCall CallOf(RangeRead range, IEnumerable<string> keys) => new()
    {
        Kind = CallKind.Listing,
        Client = range.Client,
        Node = range.Node,
        Parts = [.. keys.Where(key => range.Tells(key) && range.FolderOf(key) is null).Select(key => Of(range, key))],
        Outcome = Outcome.Acknowledged,
        Start = range.Start,
        End = range.End,
        Clocks = range.Clocks,
    };

    private static Precondition? ConditionOf(KeyPart part) =>
        part.IfValue is null ? part.Condition : Precondition.Present;

    private static KeyPart Of(RangeRead range, string key) =>
        range.Items.FirstOrDefault(item => item.Key == key) is { } shown
            ? KeyPart.Get(key, shown.Value, shown.Version) with { ExpiresAt = shown.ExpiresAt }
            : KeyPart.Get(key);

    private static KeyPart PartOf(Operation operation)
    {
        var (expiresAt, slack) = operation.Kind switch
        {
            OperationKind.Add => (operation.Increment!.ExpiresAt, operation.Increment.ExpirySlack),
            OperationKind.Expire => (operation.NewExpiry?.At, operation.NewExpiry?.Slack ?? 0),
            _ => (operation.ExpiresAt, operation.ExpirySlack),
        };
        return new KeyPart(operation.Kind, operation.Key)
        {
            Value = operation.Value,
            Tag = operation.Version,
            Condition = operation.Condition,
            HasFailed = operation.IsConditionFailed || operation.IsNotAdded,
            IsNotAdded = operation.IsNotAdded,
            By = operation.Increment?.By ?? 0,
            Min = operation.Increment?.Min,
            Max = operation.Increment?.Max,
            ExpiresAt = expiresAt,
            ExpirySlack = slack,
        };
    }
}
