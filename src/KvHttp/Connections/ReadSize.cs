using System.IO.Pipelines;

namespace KvHttp.Connections;

/// <summary>
/// Lets a route that has reserved the memory for a large body get it in fewer system calls. A wish counts for one read
/// only, whose buffer the route then empties. So however slowly a client sends, it holds at most one large buffer.
/// </summary>
internal sealed class ReadSize
{
    /// <summary>Half a block of Kestrel's pool. A pipe takes larger buffers from the shared pool.</summary>
    public const int Least = 2048;

    public const int Most = 128 * 1024;

    private int _next = Least;

    /// <param name="bytes">What the body still lacks. 0 withdraws a wish.</param>
    public void Expect(long bytes) => Volatile.Write(ref _next, (int)Math.Clamp(bytes, Least, Most));

    /// <summary>A large buffer ends with the body, or the start of a next request could keep it.</summary>
    public Memory<byte> NextBufferOf(PipeWriter writer)
    {
        var size = Interlocked.Exchange(ref _next, Least);
        return size == Least ? writer.GetMemory(Least) : writer.GetMemory(size)[..size];
    }
}
