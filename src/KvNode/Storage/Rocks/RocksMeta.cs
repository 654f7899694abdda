using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using KvNode.Storage.Journals;
using KvNode.Storage.Scrub;

namespace KvNode.Storage.Rocks;

/// <summary>A state's metadata: its id, its journal and its position in that journal.</summary>
internal sealed class RocksMeta
{
    private const int NameBytes = 8;
    private const int MarkSize = sizeof(long) + sizeof(ulong);

    private static readonly byte[] IdKey = "id"u8.ToArray();
    private static readonly byte[] JournalKey = "journal"u8.ToArray();
    private static readonly byte[] MarkKey = "mark"u8.ToArray();
    private static readonly byte[] LostKey = "lost"u8.ToArray();
    private static readonly byte[] BlobsKey = "blobs"u8.ToArray();

    private readonly RocksDatabase _database;
    private readonly byte[] _checkpoint = new byte[MarkSize];
    private string _journal;
    private long _sequenceNr;
    private ulong _highest;
    private long _collectedBlobs;

    /// <exception cref="EntryTableException">The metadata cannot be read or, for a new state, written.</exception>
    public RocksMeta(RocksDatabase database)
    {
        _database = database;
        if (Text(IdKey) is { } id && Text(JournalKey) is { } journal)
        {
            Id = id;
            _journal = journal;
            Lost = LostRanges.Read(Text(LostKey) ?? "");
            if (database.Get(RocksFamily.Meta, BlobsKey) is { Length: sizeof(long) } blobs)
                _collectedBlobs = BinaryPrimitives.ReadInt64BigEndian(blobs);
            if (database.Get(RocksFamily.Meta, MarkKey) is { Length: MarkSize } checkpoint)
            {
                _sequenceNr = BinaryPrimitives.ReadInt64BigEndian(checkpoint);
                _highest = BinaryPrimitives.ReadUInt64BigEndian(checkpoint.AsSpan(sizeof(long)));
            }

            Seal.Read(database, Mark);
            return;
        }

        Id = NewName();
        _journal = "";
        using var batch = new RocksBatch(_database);
        batch.Put(RocksFamily.Meta, IdKey, Encoding.ASCII.GetBytes(Id));
        BeginJournal(batch);
    }

    public string Id { get; }

    public HeaderSeal Seal { get; } = new();

    /// <summary>The ranges that have lost rows to damage, in key order.</summary>
    public IReadOnlyList<DamagedRange> Lost { get; private set; } = [];

    public JournalMark Mark => new(Volatile.Read(ref _journal), Volatile.Read(ref _sequenceNr));

    public Version Highest => new(Volatile.Read(ref _highest));

    /// <summary>
    /// The bytes of live blobs at the last collection, less those deleted since. A restart must not hide the garbage.
    /// </summary>
    public long CollectedBlobs => Volatile.Read(ref _collectedBlobs);

    /// <exception cref="EntryTableException">The number is unchanged.</exception>
    public void SetCollectedBlobs(long bytes)
    {
        if (bytes == CollectedBlobs)
            return;
        var stored = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(stored, bytes);
        using var batch = new RocksBatch(_database);
        batch.Put(RocksFamily.Meta, BlobsKey, stored);
        batch.Write();
        Volatile.Write(ref _collectedBlobs, bytes);
    }

    /// <summary>Adds an event's checkpoint to a batch. Call <see cref="Applied"/> once the batch is written.</summary>
    public void Add(RocksBatch batch, long sequenceNr, Version highest)
    {
        BinaryPrimitives.WriteInt64BigEndian(_checkpoint, sequenceNr);
        BinaryPrimitives.WriteUInt64BigEndian(_checkpoint.AsSpan(sizeof(long)), highest.Value);
        batch.Put(RocksFamily.Meta, MarkKey, _checkpoint);
    }

    public void Applied(long sequenceNr, Version highest)
    {
        Volatile.Write(ref _highest, highest.Value);
        Volatile.Write(ref _sequenceNr, sequenceNr);
    }

    /// <summary>Switches durably to a new journal, at sequence number 0.</summary>
    /// <exception cref="EntryTableException">The state still belongs to the old journal.</exception>
    public void BeginJournal()
    {
        using var batch = new RocksBatch(_database);
        BeginJournal(batch);
    }

    /// <inheritdoc cref="IEntryTable.ForgetLost"/>
    public void ForgetLost()
    {
        if (Lost.Count == 0)
            return;
        using var batch = new RocksBatch(_database);
        batch.Delete(RocksFamily.Meta, LostKey);
        batch.Write();
        _database.Flush();
        Lost = [];
    }

    /// <summary>Copies the metadata, with the given lost ranges, to the state that replaces this one.</summary>
    public void CopyTo(RocksBatch batch, IEnumerable<DamagedRange> lost)
    {
        Add(batch, Mark.SequenceNr, Highest);
        batch.Put(RocksFamily.Meta, IdKey, Encoding.ASCII.GetBytes(Id));
        batch.Put(RocksFamily.Meta, JournalKey, Encoding.ASCII.GetBytes(_journal));
        batch.Put(RocksFamily.Meta, LostKey, Encoding.ASCII.GetBytes(LostRanges.Write(lost)));
    }

    private void BeginJournal(RocksBatch batch)
    {
        var journal = JournalName.After(_journal, Id);
        batch.Put(RocksFamily.Meta, JournalKey, Encoding.ASCII.GetBytes(journal));
        Add(batch, 0, Highest);
        batch.Write();
        _database.Flush();
        Volatile.Write(ref _journal, journal);
        Volatile.Write(ref _sequenceNr, 0);
    }

    private string? Text(byte[] key) =>
        _database.Get(RocksFamily.Meta, key) is { } bytes ? Encoding.ASCII.GetString(bytes) : null;

    /// <summary>
    /// A unique id, so that a rebuilt copy of a state is not mistaken for the one that owns a journal.
    /// </summary>
    private static string NewName() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(NameBytes));
}
