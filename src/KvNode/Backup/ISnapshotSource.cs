using Microsoft.Extensions.Logging;

namespace KvNode.Backup;

/// <summary>The snapshot that the command line names. Nothing is read before <see cref="Open"/>.</summary>
internal interface ISnapshotSource
{
    /// <summary>False if nothing shows that snapshots are meant, as when the folder is missing.</summary>
    bool IsCertain { get; }

    bool AllowsLowerTokens { get; }

    /// <param name="log">Gets notes and warnings, also while the snapshot is read.</param>
    /// <exception cref="IOException">There is no such snapshot, or it is damaged or unreadable.</exception>
    /// <exception cref="SettingsException">The options are wrong.</exception>
    ISnapshot Open(ILogger log);
}

/// <summary>A snapshot whose manifest is intact, and whose parts all exist.</summary>
internal interface ISnapshot : IDisposable
{
    /// <summary>It names the point too, if changes are loaded with the snapshot.</summary>
    string Id { get; }

    /// <summary>For showing progress. With changes, a key may count twice.</summary>
    long Entries { get; }

    /// <summary>The time in its highest version.</summary>
    DateTimeOffset LastWrite { get; }

    /// <summary>Verifies and sorts the changes, if there are any. Call it once, before <see cref="Read"/>.</summary>
    /// <param name="report">Gets the number of files that are read, and of all.</param>
    /// <exception cref="InvalidDataException">A file is missing or damaged.</exception>
    /// <exception cref="IOException">A file cannot be fetched, or the temporary folder is unusable.</exception>
    void Prepare(Action<long, long> report)
    {
    }

    /// <summary>All entries in key order. Each part is verified before its entries are read.</summary>
    /// <exception cref="InvalidDataException">While it is read: a part is damaged.</exception>
    /// <exception cref="IOException">While it is read: a part cannot be fetched.</exception>
    IEnumerable<SnapshotEntry> Read();
}

/// <param name="ExpiresAt">In Unix milliseconds.</param>
internal readonly record struct SnapshotEntry(string Key, byte[] Value, long? ExpiresAt);
