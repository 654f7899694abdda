using System.Numerics;

namespace KvNode.Storage.Segments;

/// <summary>The memory in which one commit after the other is put together.</summary>
internal sealed class RecordBuffer
{
    /// <summary>In bytes: the largest group with the default settings. A larger buffer serves only once.</summary>
    private const int MaxKept = 4 << 20;

    private byte[] _kept = [];

    /// <returns>Uninitialized, and valid until the next call.</returns>
    public Span<byte> Take(int size)
    {
        if (size > MaxKept)
            return GC.AllocateUninitializedArray<byte>(size);
        if (size > _kept.Length)
            _kept = GC.AllocateUninitializedArray<byte>((int)BitOperations.RoundUpToPowerOf2((uint)size));
        return _kept.AsSpan(0, size);
    }
}
