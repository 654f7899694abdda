namespace KvMessages;

/// <summary>Some of the ring's partitions.</summary>
/// <param name="bits">One for each partition, the lowest first: <see cref="Size"/> bytes.</param>
internal sealed class PartitionSet(byte[] bits)
{
    public const int Size = Key.Partitions / 8;

    public PartitionSet()
        : this(new byte[Size])
    {
    }

    public ReadOnlyMemory<byte> Bits => bits;

    public void Add(int partition) => bits[partition >> 3] |= (byte)(1 << (partition & 7));

    public void Add(PartitionSet others)
    {
        for (var i = 0; i < Size; i++)
            bits[i] |= others.Bits.Span[i];
    }

    public bool Contains(int partition) => (bits[partition >> 3] & (1 << (partition & 7))) != 0;
}
