namespace KvNode.Storage.Buffered;

/// <summary>
/// A replica's request that needs a table row. It returns to the replica once the row is cached, and pins the row until
/// it is disposed.
/// </summary>
internal sealed class RowRequest(RowCache rows, ReplicaRequest request, IActorRef asker, IActorRef replica)
    : IDisposable
{
    private readonly CachedRow _row = rows.Reserve(request.Key);

    public Key Key => request.Key;

    public ReplicaRequest Request => request;

    /// <summary>The actor that waits for the replica's answer.</summary>
    public IActorRef Asker => asker;

    /// <summary>Whether the row is already cached, for example by another request.</summary>
    public bool IsKnown => _row.Known is not null;

    /// <summary>Whether the request returns without its row, because that is damaged.</summary>
    public bool IsDamaged { get; private set; }

    /// <summary>Sends back a request that may overwrite a damaged row. Nothing is cached.</summary>
    public void ReturnDamaged()
    {
        IsDamaged = true;
        Return();
    }

    /// <summary>Sends the request back to the replica.</summary>
    public void Return() => replica.Tell(this, asker);

    /// <summary>Caches the row (null if there is none), then sends the request back.</summary>
    public void Return(Entry? row)
    {
        rows.Fill(_row, row);
        Return();
    }

    /// <summary>Tells the asker that the row cannot be read.</summary>
    public void Fail(string reason)
    {
        asker.Tell(new ReplicaFailed(reason), replica);
        Dispose();
    }

    public void Dispose() => rows.Release(_row);
}
