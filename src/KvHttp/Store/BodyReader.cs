using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Store;

/// <summary>Reads a body of bounded length into an array of its exact size, which the store keeps.</summary>
internal static class BodyReader
{
    /// <summary>
    /// Returns null if the body exceeds <paramref name="limit"/>. The body stays in the reader's pooled memory until it
    /// is complete, so a large Content-Length alone allocates nothing.
    /// </summary>
    /// <exception cref="BadHttpRequestException">The body is malformed, too slow, or ended too early.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public static async ValueTask<byte[]?> ReadAsync(PipeReader reader, int limit)
    {
        while (true)
        {
            var result = await NextAsync(reader);
            var buffer = result.Buffer;
            if (buffer.Length > limit)
            {
                reader.AdvanceTo(buffer.End);
                return null;
            }

            if (result.IsCompleted)
            {
                var value = Copy(buffer);
                reader.AdvanceTo(buffer.End);
                return value;
            }

            reader.AdvanceTo(buffer.Start, buffer.End);
        }
    }

    /// <summary>
    /// Kestrel reports most malformed bodies as bad requests, but an overflowing chunk length as an I/O error.
    /// </summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private static async ValueTask<ReadResult> NextAsync(PipeReader reader)
    {
        try
        {
            return await reader.ReadAsync();
        }
        catch (IOException error) when (error is not (ConnectionResetException or BadHttpRequestException))
        {
            throw new BadHttpRequestException(error.Message, error);
        }
    }

    private static byte[] Copy(in ReadOnlySequence<byte> buffer)
    {
        if (buffer.IsEmpty)
            return [];
        var value = GC.AllocateUninitializedArray<byte>((int)buffer.Length);
        buffer.CopyTo(value);
        return value;
    }
}
