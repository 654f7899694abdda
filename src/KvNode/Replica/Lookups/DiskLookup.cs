using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.Errors;

namespace KvNode.Replica.Lookups;

/// <summary>
/// One read of a key's row from the table, for the requests that came before it began. It returns to the replica with
/// the result.
/// </summary>
/// <remarks>
/// From its start until those requests are decided, the replica does nothing else for that key. Otherwise a later
/// request could find a newer entry in the cache, and promise that no read will see the one that this lookup brings.
/// Or the replica could forget a committed write that the lookup has missed.
/// </remarks>
internal sealed class DiskLookup(Key key, IActorRef replica)
{
    private readonly List<(ReplicaRequest Request, IActorRef Asker)> _requests = new(1);
    private List<object>? _news;

    public Key Key => key;

    public IReadOnlyList<(ReplicaRequest Request, IActorRef Asker)> Requests => _requests;

    /// <summary>What the journal and others have told the replica about the key since the start, in order.</summary>
    public IReadOnlyList<object> News => _news ?? [];

    public bool HoldsNews => _news is not null;

    public bool IsStarted { get; set; }

    /// <summary>Null if it was dropped unread, since all its requests are late.</summary>
    public FoundRow? Row { get; private set; }

    public void Add(ReplicaRequest request, IActorRef asker) => _requests.Add((request, asker));

    public void Hold(object news)
    {
        // A reminder may be repeated for as long as a disk hangs.
        if (_news is not [.., var last] || !last.Equals(news))
            (_news ??= []).Add(news);
    }

    public void Return(FoundRow? row)
    {
        Row = row;
        replica.Tell(this, ActorRefs.NoSender);
    }
}

/// <summary>The result of a <see cref="DiskLookup"/>.</summary>
/// <param name="Recoveries">The journal's, as read before the row.</param>
/// <param name="Promise">The key's open promise, as read before the row.</param>
internal sealed record FoundRow(int Recoveries, Version Promise)
{
    /// <summary>Null if the key has no row, or the read has failed.</summary>
    public Entry? Entry { get; init; }

    public Exception? Failure { get; init; }

    /// <summary>The version that the index has for a damaged row. Only a purge asks for it.</summary>
    public Version? DamagedVersion { get; init; }

    /// <summary>Whether the request may go on after a failed read, since it replaces the damaged row.</summary>
    public bool IsReplaceableBy(ReplicaRequest request) => Failure is not null && ReadErrors.IsDamage(Failure)
        && (request is RepairReplica { MayBeStale: false }
            || (request is PurgeReplica purge && purge.Version == DamagedVersion));

    /// <summary>The reason for an asker; null if the read has succeeded.</summary>
    public string? Fault => Failure is EntryDamagedException ? EntryDamagedException.ForAsker : Failure?.Message;
}
