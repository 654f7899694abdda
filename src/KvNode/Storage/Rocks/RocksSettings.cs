using Akka.Event;
using KvNode.Files;

namespace KvNode.Storage.Rocks;

/// <summary>How a <see cref="RocksTable"/> is opened.</summary>
/// <param name="Folder">Created if it does not exist.</param>
/// <param name="WriteBuffer">The size limit of the memtables, in bytes.</param>
/// <param name="BlockCache">The size of the block cache, in bytes; the operating system caches more.</param>
/// <param name="CheckBelow">A state up to this size, in bytes, is verified in full when it is opened.</param>
/// <param name="MustExist">The journal has events for this state, so a missing one is an error.</param>
internal sealed record RocksSettings(string Folder, long WriteBuffer, long BlockCache, long CheckBelow, bool MustExist)
{
    /// <summary>In bytes. A flush fits into one file, and a collection needs room for at least one.</summary>
    public long BlobFileSize => WriteBuffer / 2;

    /// <summary>The bytes of garbage that blob files may have on a disk with room. Each collection is costly.</summary>
    public long BlobSlack { get; init; } = 256 << 20;

    /// <summary>Nothing in the folder is changed.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>Whether a read-only state opens its index too, which fails if it has none.</summary>
    public bool ReadsIndex { get; init; }

    /// <summary>For a read-only state that another process may write.</summary>
    public FrozenState? Frozen { get; init; }

    /// <summary>Whether new tables of entries are compressed. Both kinds are always readable.</summary>
    public bool Compresses { get; init; } = true;

    /// <summary>
    /// The index's own block cache, in bytes. Its filters spare a fold the search for a new key's digest, and in a
    /// shared cache they would evict the blocks that clients wait for.
    /// </summary>
    public long IndexCache { get; init; } = StorageSizes.Smallest.IndexCache;

    /// <summary>RocksDB uses more than one only while compactions fall behind.</summary>
    public int CompactionThreads { get; init; } = 1;

    /// <summary>Added to the nice value of each compaction thread, by the state that starts it.</summary>
    public int CompactionNice { get; init; }

    /// <summary>How many files stay open; null = all.</summary>
    public int? MaxOpenFiles { get; init; } = DescriptorBudget.OfProcess.StateFiles;

    /// <summary>The open files of the state's node, if any. Nothing is flushed once one of them is lost.</summary>
    public HeldFiles? Held { get; init; }

    /// <summary>Receives the progress of a rescue, and failures in the background.</summary>
    public ILoggingAdapter Log { get; init; } = NoLogger.Instance;
}
