using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using KvHttp.Load;
using KvHttp.Responses;
using KvHttp.Settings;
using KvMessages.Client;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Store;

/// <summary>Reads a body of bounded length into an array of its exact size, which the store keeps.</summary>
internal sealed class BodyReader(HttpSettings settings, MemoryBudget budget, int maxSize, ProblemDocument tooLarge)
{
    private readonly Body _tooLarge = new([], tooLarge);
    private readonly Body _noMemory = Unavailable(MemoryLease.Refusal, settings);
    private readonly Body _tooSlow = Unavailable("the body arrived too slowly while memory was low", settings);

    /// <summary>
    /// Charges a large body before reading it, a chunked one as it arrives, and a small one once it is complete. Until
    /// then the body stays in the reader's pooled memory, so a large Content-Length alone allocates nothing.
    /// </summary>
    /// <param name="copies">How many times each byte is charged to <paramref name="lease"/>.</param>
    /// <exception cref="BadHttpRequestException">The body is malformed, too slow, or ended too early.</exception>
    public ValueTask<Body> ReadAsync(HttpRequest request, MemoryLease lease, int copies) =>
        request.Headers.ContentLength switch
        {
            // Otherwise an Upgrade header would make the connection's next bytes this request's body.
            0 => new(new Body([])),
            <= MemoryBudget.SmallValue => ReadAllAsync(request.BodyReader, lease, copies, CancellationToken.None),
            { } length when !lease.TryGrowTo(length * copies) => new(_noMemory),
            _ => ReadLargeAsync(request, lease, copies),
        };

    private static Body Unavailable(string reason, HttpSettings settings) =>
        new([], Problems.Unavailable(reason, settings.RetryAfter, isWrite: true));

    private async ValueTask<Body> ReadLargeAsync(HttpRequest request, MemoryLease lease, int copies)
    {
        using var transfer = new SlowTransfer(budget, settings, request.ContentLength ?? maxSize);
        using var cutOff = transfer.CutOff.Register(request.BodyReader.CancelPendingRead);
        var body = await ReadAllAsync(request.BodyReader, lease, copies, transfer.CutOff);
        if (transfer.CutOff.IsCancellationRequested)
            request.HttpContext.CloseAfterwards();
        return body;
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<Body> ReadAllAsync(
        PipeReader reader, MemoryLease lease, int copies, CancellationToken cutOff)
    {
        while (true)
        {
            var result = await NextAsync(reader);
            var buffer = result.Buffer;
            var isCharged = result.IsCompleted || buffer.Length > MemoryBudget.SmallValue;
            var refused = buffer.Length > maxSize ? _tooLarge
                : cutOff.IsCancellationRequested ? _tooSlow
                : isCharged && !lease.TryGrowTo(buffer.Length * copies) ? _noMemory
                : default;
            if (refused.Problem is not null)
            {
                reader.AdvanceTo(buffer.End);
                return refused;
            }

            if (result.IsCompleted)
            {
                var value = Copy(buffer);
                reader.AdvanceTo(buffer.End);
                return new Body(value);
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

    /// <param name="Problem">Why the body was refused; null = it was read.</param>
    internal readonly record struct Body(byte[] Value, ProblemDocument? Problem = null);
}
