namespace KvNode.Storage.State;

/// <summary>
/// Holds the newest committed entry of each key. The journal writes it, and any thread may read it. It is as fast as
/// memory, whatever the underlying table.
/// </summary>
internal interface IEntryState
{
    /// <summary>A view for scans that includes every applied entry.</summary>
    IEntryTable Table { get; }

    IEntryIndex Index { get; }

    /// <summary>Hears of every entry that is applied.</summary>
    WriteMonitor Writes { get; }

    /// <summary>The state's journal, and the last event applied from it.</summary>
    JournalMark Mark { get; }

    /// <summary>An upper bound on the versions of all entries ever stored.</summary>
    Version Highest { get; }

    /// <summary>Bytes in memory that <see cref="Flush"/> would write to the disk or the database server.</summary>
    long Unflushed { get; }

    /// <summary>Whether enough has gathered in memory to warrant a flush.</summary>
    bool IsFlushDue { get; }

    /// <summary>Whether writes must be refused until the next flush.</summary>
    bool IsFull { get; }

    /// <summary>Looks up a key in memory. It never blocks.</summary>
    /// <param name="above">The lookup may skip an entry whose version is not above this one.</param>
    /// <param name="entry">The newest entry, which may be a tombstone or expired; null if there is none.</param>
    /// <returns>False if the answer needs a read of the table.</returns>
    bool TryFind(Key key, Version above, out Entry? entry);

    /// <inheritdoc cref="IDirectTable.TryPeek"/>
    bool TryPeek(Key key, out Entry? entry) => TryFind(key, Version.None, out entry);

    /// <summary>
    /// The version of the key's value if a cache has it, else <see cref="Version.None"/>. Rarely it is an arbitrary
    /// number, so it only serves to be compared with a version of this key.
    /// </summary>
    Version CachedVersion(Key key);

    /// <inheritdoc cref="IDirectTable.Apply"/>
    void Apply(IReadOnlyList<Entry> entries, long sequenceNr);

    /// <summary>Makes the state ready for use, once it has all events of the journal. Later calls do nothing.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    void EndReplay();

    /// <inheritdoc cref="IDirectTable.Flush"/>
    long Flush();

    /// <summary>Keeps new events from being mistaken for applied ones after the journal has lost its tail.</summary>
    /// <param name="end">The last event that the journal still has.</param>
    /// <exception cref="EntryTableException">Nothing has changed.</exception>
    void BeginJournal(long end);

    /// <inheritdoc cref="IEntryTable.ForgetLost"/>
    void ForgetLost();

    /// <summary>Like <see cref="Flush"/>, for any thread but the one that trims the journal.</summary>
    /// <exception cref="EntryTableException">Some entries may still depend on the journal.</exception>
    void Persist();

    /// <summary>Frees the disk space of purged rows. Blocks.</summary>
    /// <returns>False if it may have ended early, because the node stops.</returns>
    /// <exception cref="EntryTableException">Some of the space may still be in use.</exception>
    bool Reclaim();
}
