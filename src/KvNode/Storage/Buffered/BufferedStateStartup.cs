using KvNode.Storage.Cache;
using KvNode.Storage.Scrub;

namespace KvNode.Storage.Buffered;

/// <summary>Builds a <see cref="BufferedState"/> and its loaders, which stop with the actor system.</summary>
internal static class BufferedStateStartup
{
    /// <summary>The most rows in one lookup.</summary>
    private const int MaxBatch = 256;

    /// <param name="damage">Where the table is known to be damaged: a row that is not found there may exist.</param>
    /// <param name="syncJournal">See <see cref="INodeStorage.SyncJournal"/>.</param>
    public static BufferedState Start(
        ActorSystem system, IEntryTable table, KnownDamage damage, StorageSettings settings, Action syncJournal,
        CancellationToken stopping = default)
    {
        var checkpoints = new FlushCheckpoints(table);
        var guarded = new GuardedTable(table, damage);
        return new BufferedState(
            guarded,
            settings.MemtableSize,
            checkpoints,
            new TableFlush(table, checkpoints, settings, syncJournal),
            new RowCache(settings.PageCache),
            StartLoaders(system, guarded, settings))
        {
            Stopping = stopping,
            Cache = EntryCache.Of(settings),
        };
    }

    private static RowLoaders StartLoaders(ActorSystem system, IEntryTable table, StorageSettings settings)
    {
        var loaders = new (IActorRef, Backlog)[settings.ReadConnections];
        for (var i = 0; i < loaders.Length; i++)
        {
            var backlog = new Backlog();
            Func<IEntryReader> open = i == 0 ? table.OpenMainReader : table.OpenReader;
            var props = Props.Create(() => new RowLoader(open, MaxBatch, backlog))
                .WithDispatcher(i == 0 ? StorageDispatchers.Lookup : StorageDispatchers.Blocking);
            loaders[i] = (system.ActorOf(props, $"row-loader-{i}"), backlog);
        }

        return new RowLoaders(loaders, settings.LookupsPerConnection);
    }
}
