using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using KvHttp.Connections;
using Microsoft.AspNetCore.Connections;

namespace KvHttp.Store;

/// <summary>Reads a body of bounded length into an array of its exact size, which the store keeps.</summary>
internal sealed class BodyReader(HttpSettings settings, Admission admission, int maxSize, ProblemDocument tooLarge)
{
    private readonly Body _tooLarge = new([], Problem: tooLarge);

    private Body TooSlow => Refused("the body arrived too slowly while memory was low");

    /// <summary>
    /// Charges a small body once it is complete, and a large one once its start has arrived, so a large Content-Length
    /// alone takes nothing from others. Until then, a body stays in the reader's pooled memory.
    /// </summary>
    /// <param name="copies">How many times each byte is charged to <paramref name="lease"/>.</param>
    /// <exception cref="BadHttpRequestException">The body is malformed, too slow, or ended too early.</exception>
    public ValueTask<Body> ReadAsync(HttpRequest request, MemoryLease lease, int copies, TimeSpan timeout) =>
        request.Headers.ContentLength switch
        {
            // Otherwise an Upgrade header would make the connection's next bytes this request's body.
            0 => new(new Body([], timeout)),
            // Reading would invite the body.
            > MemoryBudget.SmallValue when request.Headers.Expect.Count > 0 =>
                ReadLargeAsync(request, lease, copies, timeout),
            _ => ReadStartAsync(request, lease, copies, timeout),
        };

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<Body> ReadStartAsync(HttpRequest request, MemoryLease lease, int copies, TimeSpan timeout)
    {
        var reader = request.BodyReader;
        var result = await NextAsync(request);
        while (!result.IsCompleted && result.Buffer.Length <= Math.Min(maxSize, MemoryBudget.SmallValue))
        {
            reader.AdvanceTo(result.Buffer.Start, result.Buffer.End);
            result = await NextAsync(request);
        }

        var buffer = result.Buffer;
        if (buffer.Length > maxSize)
            return Consume(reader, buffer, _tooLarge);
        if (!result.IsCompleted)
        {
            reader.AdvanceTo(buffer.Start, buffer.End);
            return await ReadLargeAsync(request, lease, copies, timeout);
        }

        var need = new MemoryNeed(MemoryUse.Body, lease, buffer.Length * copies);
        var pass = await admission.Room.EnterAsync(need, Requester.Of(request.HttpContext), timeout);
        return Consume(
            reader, buffer, pass.Refusal is { } reason ? Refused(reason) : new(Copy(buffer), pass.LeftOf(timeout)));
    }

    /// <summary>A chunked body counts as the largest: growing ones could all wait for each other's memory.</summary>
    private async ValueTask<Body> ReadLargeAsync(HttpRequest request, MemoryLease lease, int copies, TimeSpan timeout)
    {
        var size = request.ContentLength ?? maxSize;
        var need = new MemoryNeed(
            MemoryUse.Body, lease, size * copies, Unread: request.ContentLength ?? MemoryBudget.SmallLease);
        var pass = await admission.Room.EnterAsync(need, Requester.Of(request.HttpContext), timeout);
        if (pass.Refusal is { } reason)
            return Refused(reason);

        using var transfer = new SlowTransfer(admission.Memory, settings, size, isUpload: true);
        using var cutOff = transfer.CutOff.Register(
            static reader => Interrupt((PipeReader)reader!), request.BodyReader);
        var body = request.ContentLength <= maxSize
            ? await ReadIntoAsync(GC.AllocateUninitializedArray<byte>((int)size), request, transfer)
            : await ReadRestAsync(request, transfer);
        if (transfer.CutOff.IsCancellationRequested)
            request.HttpContext.CloseAfterwards();
        lease.Resize((long)body.Value.Length * copies);
        return body with { TimeLeft = pass.LeftOf(timeout) };
    }

    /// <summary>Copies each piece as it arrives, so that the body is never in memory twice.</summary>
    private async ValueTask<Body> ReadIntoAsync(byte[] value, HttpRequest request, SlowTransfer transfer)
    {
        var (reader, readSize) = (request.BodyReader, request.HttpContext.Features.Get<ReadSize>());
        for (var filled = 0; filled < value.Length; transfer.Progress())
        {
            readSize?.Expect(value.Length - filled);
            // Kestrel throws if the body ends early.
            var buffer = (await NextAsync(request)).Buffer;
            readSize?.Expect(0);
            if (transfer.CutOff.IsCancellationRequested)
                return Consume(reader, buffer, TooSlow);
            buffer.CopyTo(value.AsSpan(filled));
            filled += (int)buffer.Length;
            reader.AdvanceTo(buffer.End);
        }

        return new Body(value);
    }

    private async ValueTask<Body> ReadRestAsync(HttpRequest request, SlowTransfer transfer)
    {
        var reader = request.BodyReader;
        while (true)
        {
            var result = await NextAsync(request);
            var buffer = result.Buffer;
            if (buffer.Length > maxSize)
                return Consume(reader, buffer, _tooLarge);
            if (transfer.CutOff.IsCancellationRequested)
                return Consume(reader, buffer, TooSlow);
            if (result.IsCompleted)
                return Consume(reader, buffer, new Body(Copy(buffer)));
            transfer.Progress();
            reader.AdvanceTo(buffer.Start, buffer.End);
        }
    }

    /// <summary>Runs in a timer, where an exception would end the process.</summary>
    private static void Interrupt(PipeReader reader)
    {
        try
        {
            reader.CancelPendingRead();
        }
        catch (OperationCanceledException)
        {
            // The server has just aborted the connection, which ends the read too.
        }
    }

    private Body Refused(string reason) =>
        new([], Problem: Problems.Unavailable(reason, settings.RetryAfter, isWrite: true));

    private static Body Consume(PipeReader reader, in ReadOnlySequence<byte> buffer, Body body)
    {
        reader.AdvanceTo(buffer.End);
        return body;
    }

    /// <summary>
    /// Kestrel reports most malformed bodies as bad requests, but an overflowing chunk length as an I/O error. Any
    /// other I/O error is a broken connection, such as one that ends inside a TLS record. That must be aborted, or
    /// Kestrel tries to read the rest of the body and logs an error.
    /// </summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ReadResult> NextAsync(HttpRequest request)
    {
        long? waitsSince = null;
        try
        {
            var read = request.BodyReader.ReadAsync();
            if (!read.IsCompleted)
                waitsSince = settings.TimeProvider.GetTimestamp();
            return await read;
        }
        catch (IOException error) when (error is not (ConnectionResetException or BadHttpRequestException))
        {
            if (error.InnerException is OverflowException)
                throw new BadHttpRequestException(error.Message, error);
            throw new ConnectionResetException(error.Message, error);
        }
        finally
        {
            if (waitsSince is { } began)
                Exchange.Of(request.HttpContext).Trail.AddBody(settings.TimeProvider.GetElapsedTime(began));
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

    /// <param name="TimeLeft">The timeout, less the wait for memory.</param>
    /// <param name="Problem">Why the body was refused; null = it was read.</param>
    internal readonly record struct Body(byte[] Value, TimeSpan TimeLeft = default, ProblemDocument? Problem = null);
}
