using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Cache;

namespace KvNode.Tests.Storage.Buffered;

/// <summary>A <see cref="BufferedState"/> without actors of its own.</summary>
internal static class TestState
{
    public static StorageSettings Settings { get; } = Samples.Settings with { MemtableSize = 10_000, FlushBatch = 2 };

    /// <param name="loader">Gets the requests whose rows have to be read.</param>
    /// <param name="syncJournal">Called by each flush.</param>
    public static BufferedState Of(
        IEntryTable table, IActorRef? loader = null, Action? syncJournal = null, long cache = 1 << 20,
        EntryCache? entries = null)
    {
        var state = Replaying(table, loader, syncJournal, cache, entries);
        state.EndReplay();
        return state;
    }

    /// <summary>Like <see cref="Of"/>, but the journal has yet to be replayed.</summary>
    public static BufferedState Replaying(
        IEntryTable table, IActorRef? loader = null, Action? syncJournal = null, long cache = 1 << 20,
        EntryCache? entries = null)
    {
        var marks = new FlushCheckpoints(table);
        return new BufferedState(
            table,
            Settings.MemtableSize,
            marks,
            new TableFlush(table, marks, Settings, syncJournal ?? (() => { })),
            new RowCache(cache),
            new RowLoaders([(loader ?? ActorRefs.Nobody, new Backlog())], few: 1))
        {
            Cache = entries,
        };
    }
}
