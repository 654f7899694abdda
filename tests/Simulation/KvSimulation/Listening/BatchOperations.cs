using KvHttp.Batches;
using KvHttp.Store;
using KvHttp.Traffic;

namespace KvSimulation.Listening;

/// <summary>Stands for the parser of batches: the inverse of <see cref="EntityOptions.ToRequest"/>.</summary>
internal static class BatchOperations
{
    public static BatchOperation Of(ClientRequest request) =>
        new(OptionsOf(request), (request as PutEntity)?.Value ?? default);

    private static EntityOptions OptionsOf(ClientRequest request)
    {
        var given = request.Given ?? request.Quorum;
        var get = new EntityOptions(Operation.Get, request.Key, request.Quorum, request.Timeout, ExpiresAt: null, given)
        {
            Condition = request.Condition,
            Window = request.Window,
        };
        return request switch
        {
            GetEntity => get,
            PutEntity put => get with
            {
                Operation = Operation.Put,
                ExpiresAt = put.ExpiresAt,
                TimeToLive = put.TimeToLive,
                KeepsExpiry = put.KeepsExpiry,
            },
            DeleteEntity => get with { Operation = Operation.Delete },
            AddEntity add =>
                get with { Operation = Operation.Add, By = add.By, TimeToLive = add.TimeToLive, Bounds = add.Bounds },
            ExpireEntity expire => get with { Operation = Operation.Expire, TimeToLive = expire.TimeToLive },
            _ => throw new ArgumentException($"a batch cannot hold {request}", nameof(request)),
        };
    }
}
