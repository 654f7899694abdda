using System.Runtime.CompilerServices;
using KvNode.Storage;
using KvSimulation.Plans;

namespace KvSimulation.Storage;

/// <summary>Makes a disk fail the reads of half the keys, while it commits and reads the others as usual.</summary>
internal sealed class BadRows
{
    private static readonly ConditionalWeakTable<SimulatedDisk, BadRows> OfDisks = [];

    /// <summary>As in RocksDB, the new row of a key is outside the damaged block.</summary>
    private readonly HashSet<Key> _rewritten = [];

    /// <summary>Null while all rows can be read.</summary>
    public DiskTroubleKind? Trouble { get; private set; }

    /// <summary>Whether a read has failed since the trouble began.</summary>
    public bool WasMet { get; private set; }

    public static BadRows Of(SimulatedDisk disk) => OfDisks.GetOrCreateValue(disk);

    public void Set(DiskTroubleKind? trouble)
    {
        if (trouble == Trouble)
            return;
        Trouble = trouble;
        WasMet = false;
        _rewritten.Clear();
    }

    public void OnWritten(IEnumerable<Entry> entries)
    {
        if (Trouble == DiskTroubleKind.Rots)
            _rewritten.UnionWith(entries.Select(entry => entry.Key));
    }

    /// <exception cref="EntryTableException">The key cannot be read.</exception>
    public void Check(Key key)
    {
        // The key of the node's own probe is in an odd partition. It must not meet the trouble by itself.
        if (Trouble is null || key.Partition % 2 == 1 || _rewritten.Contains(key))
            return;
        WasMet = true;
        throw Trouble == DiskTroubleKind.Rots
            ? new TableDamagedException($"{TableDisk.Place}: checksum mismatch {ExpectedErrors.Injected}")
            : new EntryTableException($"{TableDisk.Place}: bad sector {ExpectedErrors.Injected}");
    }

    public IEntryCursor Check(IEntryCursor rows) => Trouble is null ? rows : new Cursor(this, rows);

    /// <summary>A damaged block stays whatever is rewritten. Each scan meets it first, and can go on.</summary>
    private sealed class Cursor(BadRows bad, IEntryCursor rows) : IEntryCursor
    {
        private bool _hasBegun;

        public Entry? Next()
        {
            if (!_hasBegun && bad.Trouble == DiskTroubleKind.Rots)
            {
                _hasBegun = true;
                bad.WasMet = true;
                throw new EntryDamagedException(null, $"{TableDisk.Place}: bad block {ExpectedErrors.Injected}");
            }

            var entry = rows.Next();
            if (entry is not null && bad.Trouble == DiskTroubleKind.HasBadSectors)
                bad.Check(entry.Key);
            return entry;
        }

        public void Dispose() => rows.Dispose();
    }
}
