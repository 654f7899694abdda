namespace KvNode.Storage.Journals;

/// <summary>Where a journal's plugin keeps its events, for what Akka.Persistence cannot do.</summary>
internal interface IJournalStore : IDisposable
{
    /// <summary>Makes all commits durable. Blocks.</summary>
    /// <exception cref="SyncFailedException">It is unknown which commits are durable.</exception>
    /// <exception cref="EntryTableException">The database cannot be reached; the call may be repeated.</exception>
    void Sync();

    /// <summary>False if the database has lost commits since the journal was read, as in a crash.</summary>
    /// <exception cref="EntryTableException">The database cannot be reached.</exception>
    bool HasAllCommits();
}
