using System.Buffers;

namespace KvHttp.Responses;

/// <summary>A growing buffer whose array is rented. Nothing may use its memory once it is disposed.</summary>
internal sealed class PooledBuffer(ArrayPool<byte> pool) : IBufferWriter<byte>, IDisposable
{
    private byte[] _array = [];

    public int Capacity => _array.Length;

    public int WrittenCount { get; private set; }

    public ReadOnlyMemory<byte> WrittenMemory => _array.AsMemory(0, WrittenCount);

    public void Advance(int count) => WrittenCount += count;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        var needed = checked(WrittenCount + Math.Max(sizeHint, 1));
        if (needed > Capacity)
        {
            var larger = pool.Rent(Math.Max(needed, (int)Math.Min(2L * Capacity, Array.MaxLength)));
            WrittenMemory.CopyTo(larger);
            ReplaceArray(larger);
        }

        return _array.AsMemory(WrittenCount);
    }

    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public void Dispose()
    {
        ReplaceArray([]);
        WrittenCount = 0;
    }

    private void ReplaceArray(byte[] next)
    {
        if (Capacity > 0)
            pool.Return(_array);
        _array = next;
    }
}
