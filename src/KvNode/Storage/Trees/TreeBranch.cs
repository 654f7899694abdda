using System.Buffers.Binary;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>
/// Sixteen adjacent leaves of a hash tree, with the counts of their entries. Trees are stored by branches: a row per
/// leaf would double the writes of a large batch, and a row per tree would cost a single entry 2 KiB.
/// </summary>
/// <param name="number">The top 12 bits of its keys' hashes.</param>
/// <param name="row">The stored form: the leaves, then the three counts; 8 bytes each, little-endian.</param>
internal sealed class TreeBranch(int number, byte[] row)
{
    public const int Leaves = 16;
    public const int PerTree = EntryStamp.Buckets / Leaves;
    public const int Size = (Bytes + 1) * sizeof(long);

    private const int BitsInBranch = 52;
    private const int Entries = Leaves;
    private const int Tombstones = Leaves + 1;
    private const int Bytes = Leaves + 2;

    public int Number => number;

    public byte[] Row => row;

    private long this[int field]
    {
        get => BinaryPrimitives.ReadInt64LittleEndian(row.AsSpan(field * sizeof(long)));
        set => BinaryPrimitives.WriteInt64LittleEndian(row.AsSpan(field * sizeof(long)), value);
    }

    public static int NumberOf(ulong hash) => (int)(hash >> BitsInBranch);

    /// <summary>The lowest hash of that branch.</summary>
    public static ulong StartOf(int branch) => (ulong)branch << BitsInBranch;

    /// <summary>The highest hash of that branch.</summary>
    public static ulong EndOf(int branch) => StartOf(branch) | ((1UL << BitsInBranch) - 1);

    public ulong Leaf(int leaf) => (ulong)this[leaf];

    public TreeRoot AddTo(TreeRoot root)
    {
        var hash = root.Hash;
        for (var leaf = 0; leaf < Leaves; leaf++)
            hash ^= Leaf(leaf);
        return new TreeRoot(
            hash, root.Entries + this[Entries], root.Tombstones + this[Tombstones], root.Bytes + this[Bytes]);
    }

    public void Replace(EntryStamp former, EntryStamp digest)
    {
        Count(former, -1);
        Count(digest, 1);
    }

    private void Count(EntryStamp digest, long sign)
    {
        if (digest.Version == Version.None)
            return;
        this[EntryStamp.BucketOf(digest.Key) % Leaves] ^= (long)DigestRow.HashOf(digest);
        this[Entries] += sign;
        this[Tombstones] += digest.IsTombstone ? sign : 0;
        this[Bytes] += sign * ((long)digest.Key.Utf8.Length + digest.Size);
    }
}
