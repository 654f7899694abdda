using System.Numerics;

namespace KvNode.Storage;

/// <summary>Records how far a partition's events have been flushed to an <see cref="IEntryTable"/>.</summary>
/// <param name="Partition">0 to 255.</param>
/// <param name="SequenceNr">The table holds all of the partition's events up to this one; <see cref="TakenOver"/> if
/// the partition no longer has its own journal.</param>
/// <param name="Ceiling">No row of the partition is newer.</param>
public sealed record FlushMark(int Partition, long SequenceNr, Version Ceiling)
{
    /// <summary>
    /// The table holds the whole journal that earlier releases kept for the partition. They would refuse this table.
    /// </summary>
    public const long TakenOver = long.MaxValue;

    /// <summary>A CRC-32C of the checkpoint, because a damaged checkpoint would let older entries win.</summary>
    public long Checksum
    {
        get
        {
            var crc = BitOperations.Crc32C(uint.MaxValue, (uint)Partition);
            return ~BitOperations.Crc32C(BitOperations.Crc32C(crc, (ulong)SequenceNr), Ceiling.Value);
        }
    }
}
