using System.Buffers;
using KvHttp.Responses;

namespace KvHttp.Tests.Responses;

public sealed class PooledBufferTests
{
    [Fact]
    public void It_keeps_its_bytes_as_it_grows_and_returns_each_array_once()
    {
        var bytes = new byte[10_000];
        new Random(1).NextBytes(bytes);
        var pool = new WipingPool();
        var buffer = new PooledBuffer(pool);

        buffer.Write<byte>(bytes);

        Assert.Equal(bytes, buffer.WrittenMemory.ToArray());
        Assert.Single(pool.Rented);
        buffer.Dispose();
        buffer.Dispose();
        Assert.Empty(pool.Rented);
    }

    private sealed class WipingPool : ArrayPool<byte>
    {
        public List<byte[]> Rented { get; } = [];

        public override byte[] Rent(int minimumLength)
        {
            Rented.Add(new byte[minimumLength]);
            return Rented[^1];
        }

        public override void Return(byte[] array, bool clearArray = false)
        {
            Assert.True(Rented.Remove(array), "the array is not rented");
            Array.Clear(array);
        }
    }
}
