using KvMessages.Repair;
using KvNode.Storage.Trees;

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

    /// <summary>Knows what a damaged row held. Without it, every request for such a row fails.</summary>
    public DigestIndex? Index { get; init; }

    /// <summary>Sends the request back if it may replace its damaged row, or else fails it. Caches nothing.</summary>
    public void OnDamaged(string reason)
    {
        try
        {
            IsDamaged = Index is not null && MayReplaceDamage(Index);
        }
        catch (EntryTableException e)
        {
            reason = $"{reason}; {e.Message}";
        }

        if (IsDamaged)
            Return();
        else
            Fail(reason);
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

    private bool MayReplaceDamage(DigestIndex index) => request switch
    {
        RepairReplica repair =>
            index.DigestOf(Key) is { } held ? !held.Supersedes(EntryStamp.Of(repair.Entry)) : !repair.MayBeStale,
        PurgeReplica purge => index.DigestOf(Key)?.Version == purge.Version,
        _ => false,
    };
}
