using KvMessages.Repair;
using KvNode.Storage.Trees;
using KvPlatform;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Builds a new state, with its index, from entries in key order. Entries and digests are both written in sorted
/// batches, so the flushed files do not overlap, and need no rewriting. Methods throw <see cref="IOException"/>.
/// </summary>
internal sealed class StateBuilder : IDisposable
{
    private const int BatchBytes = 256 << 10;

    private readonly string _scratch;
    private readonly RocksDatabase _database;
    private readonly DigestSorter _digests;
    private readonly RocksBatch _batch;
    private Version _highest;

    /// <param name="settings">Its folder must be new.</param>
    /// <param name="scratch">A new folder on the same disk. If the build fails, the caller deletes both.</param>
    public StateBuilder(RocksSettings settings, string scratch)
    {
        _scratch = Directory.CreateDirectory(scratch).FullName;
        _digests = new DigestSorter(Path.Combine(_scratch, "digests"));
        _database = new RocksDatabase(settings);
        _batch = new RocksBatch(_database);
    }

    /// <param name="entry">Its key must be higher than all before it.</param>
    public void Add(Entry entry)
    {
        RocksRow.Add(_batch, entry);
        ExpiryIndex.Add(_batch, entry);
        if (_batch.Bytes >= BatchBytes)
            _batch.Write();
        _digests.Add(EntryStamp.Of(entry));
        if (entry.Version > _highest)
            _highest = entry.Version;
    }

    /// <summary>Writes the index, and makes the whole state durable.</summary>
    /// <param name="onProgress">Gets the number of entries that are indexed. It may throw.</param>
    public void Finish(Action<long> onProgress)
    {
        _batch.Write();
        // A file with both expiries and digests could span the digests that follow it.
        _database.Flush();
        WriteIndex(onProgress);
        new RocksMeta(_database).Add(_batch, sequenceNr: 0, _highest);
        _batch.Write();
        _database.Flush();
        BusyFiles.DeleteFolder(_scratch);
    }

    public void Dispose()
    {
        _batch.Dispose();
        _database.Dispose();
    }

    private void WriteIndex(Action<long> onProgress)
    {
        var index = new RocksDigests(_database, new RocksDigestQueue(_database));
        var trees = new HashTrees([]);
        var branches = new List<TreeBranch>();
        var written = 0L;
        foreach (var digests in _digests.Sorted().Chunk(index.BatchSize))
        {
            onProgress(written);
            index.Write(digests, []);
            written += digests.Length;
            foreach (var digest in digests)
            {
                var branch = trees.Replace(DigestRow.Absent(digest.Key), digest);
                if (branches.Count == 0 || branches[^1] != branch)
                    branches.Add(branch);
            }
        }

        // The branches sort before all digests, so they get a file of their own.
        _database.Flush();
        index.Write([], branches);
        index.WritePosition(null);
    }
}
