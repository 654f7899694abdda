using KvNode.Lifecycle;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Replica.Partitions;
using KvNode.Storage;
using KvNode.Storage.Errors;
using KvNode.Storage.Scrub;
using KvNode.Storage.Space;
using KvNode.Storage.State;

namespace KvNode.Replica;

/// <summary>The entries that this node holds: the state and the journal that all partitions share.</summary>
internal sealed record LocalReplica
{
    public required IEntryState State { get; init; }

    /// <summary>The table under the state, without the state's buffers or cache. The scrubber reads it.</summary>
    public required IEntryTable Table { get; init; }

    /// <summary>The <see cref="Journaling.Journal"/>.</summary>
    public required IActorRef Journal { get; init; }

    /// <summary>Reads the rows that are not in memory; null if the state is an <see cref="ILoadingState"/>.</summary>
    public LookupQueue? Lookups { get; init; }

    public required JournalProgress Progress { get; init; }

    public required OpenPromises Promises { get; init; }

    public required Claims Claims { get; init; }

    /// <summary>An upper bound on the versions that are stored or promised.</summary>
    public Version Highest => Promises.All.Select(promise => promise.Ballot).Append(State.Highest).Max();

    /// <summary>The <see cref="JournalSyncer"/>; null if each commit is synced.</summary>
    public IActorRef? Syncer { get; init; }

    /// <summary>The gate for the answers to exchanges; null if each commit is synced.</summary>
    public SyncGate? Gate { get; init; }

    public required IWriteBarrier Barrier { get; init; }

    public required KnownDamage Damage { get; init; }

    public required ReadErrors ReadErrors { get; init; }

    public required LateRequests Late { get; init; }

    public SpaceGate Space { get; init; } = new();

    /// <summary>Durably forgets the ranges in which a salvaged state has lost rows.</summary>
    /// <exception cref="EntryTableException">The state cannot be written.</exception>
    public void ForgetLost()
    {
        State.ForgetLost();
        Damage.Lost = Table.LostRanges;
        Damage.ForgetMet();
    }

    /// <summary>Likewise, in a running node, whose scrub has reported those ranges as damage.</summary>
    /// <inheritdoc cref="ForgetLost" path="/exception"/>
    public void AcceptLost()
    {
        var isAllDamage = Damage.Ranges.Count <= Damage.Lost;
        ForgetLost();
        if (isAllDamage)
            Damage.Set([], rows: 0);
    }
}
