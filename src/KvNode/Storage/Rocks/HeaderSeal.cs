using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Says which of a state's <see cref="RowHeaders"/> are up to date: those of one generation. An earlier release
/// changes rows but not their headers, and moves the checkpoint but not the seal. So the seal is written with each
/// checkpoint and repeats it, and a state whose seal does not match begins a new generation.
/// </summary>
internal sealed class HeaderSeal
{
    public const int GenerationSize = 8;

    private static readonly byte[] SealKey = "seal"u8.ToArray();

    /// <summary>The generation, then a hash of the checkpoint and its journal's name.</summary>
    private readonly byte[] _row = [.. RandomNumberGenerator.GetBytes(GenerationSize), .. new byte[sizeof(ulong)]];

    private volatile bool _isInUse;

    public ReadOnlySpan<byte> Generation => _row.AsSpan(0, GenerationSize);

    /// <summary>False until the state gets its first header. Until then, commits write no seal.</summary>
    public bool IsInUse
    {
        get => _isInUse;
        set => _isInUse = value;
    }

    /// <summary>Goes on with the stored generation, if the seal matches the state's checkpoint.</summary>
    /// <exception cref="EntryTableException">The seal cannot be read.</exception>
    public void Read(RocksDatabase database, JournalMark mark)
    {
        var stored = database.Get(RocksFamily.Meta, SealKey);
        IsInUse = stored is not null;
        // Before the first event, a migration changes rows without moving the checkpoint.
        if (stored?.Length == _row.Length && mark.SequenceNr > 0
            && BinaryPrimitives.ReadUInt64BigEndian(stored.AsSpan(GenerationSize)) == HashOf(mark))
            stored.CopyTo(_row, 0);
    }

    /// <summary>Adds the seal to the batch that moves the checkpoint.</summary>
    public void Add(RocksBatch batch, JournalMark mark)
    {
        if (!IsInUse)
            return;
        BinaryPrimitives.WriteUInt64BigEndian(_row.AsSpan(GenerationSize), HashOf(mark));
        batch.Put(RocksFamily.Meta, SealKey, _row);
    }

    private static ulong HashOf(JournalMark mark) =>
        XxHash64.Hash(Encoding.ASCII.GetBytes(mark.Journal)) ^ (ulong)mark.SequenceNr;
}
