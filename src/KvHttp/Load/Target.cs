namespace KvHttp.Load;

/// <summary>The replicas that a request will wait for. Without any key, they may be any of the ring's nodes.</summary>
/// <param name="Keys">The keys of a batch or a transaction.</param>
/// <param name="IsLocal">Only this node is asked.</param>
internal readonly record struct Target(
    Quorum Quorum, Key? Key = null, IEnumerable<Key>? Keys = null, bool IsLocal = false)
{
    /// <summary>How many replicas of a key the request can do without.</summary>
    public int Spare => Quorum.From - Quorum.Ack;

    public static Target Of(ClientRequest request) => request switch
    {
        TransactionRequest many => new(many.Quorum, Keys: many.Operations.Select(operation => operation.Key)),
        RangeEntities { IsCluster: false } => new(request.Quorum, IsLocal: true),
        RangeEntities scan => new(scan.WaitsForAll ? scan.Quorum with { Ack = scan.Quorum.From } : scan.Quorum),
        _ => new(request.Quorum, request.Key),
    };
}
