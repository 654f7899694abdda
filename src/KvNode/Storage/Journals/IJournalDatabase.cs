using LinqToDB;

namespace KvNode.Storage.Journals;

/// <summary>The SQL database of a journal: how the plugin connects to it, and what the plugin cannot do.</summary>
internal interface IJournalDatabase : IDisposable
{
    /// <summary>The options of the plugin's connections.</summary>
    DataOptions Options { get; }

    /// <summary>Makes all commits durable. Blocks.</summary>
    /// <exception cref="SyncFailedException">It is unknown which commits are durable.</exception>
    /// <exception cref="EntryTableException">The database cannot be reached; the call may be repeated.</exception>
    void Sync();

    /// <summary>False if the database has lost commits since the journal was read, as in a crash.</summary>
    /// <exception cref="EntryTableException">The database cannot be reached.</exception>
    bool HasAllCommits();
}
