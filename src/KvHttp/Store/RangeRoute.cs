using System.Net.Sockets;
using System.Runtime.CompilerServices;
using KvHttp.Access;
using KvHttp.Logging;
using KvMessages.Access;
using KvMessages.Replica;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Store;

/// <summary>
/// <c>/v0/entities</c>: asks the front for a range, and requests each further chunk only after the previous one is
/// sent, so a slow client holds one chunk in memory. Any failure after the response has started aborts the connection,
/// so that a partial range never looks complete.
/// </summary>
internal sealed class RangeRoute(
    HttpSettings settings, LiveRing ring, GrantCheck grants, IActorRef front, Admission admission, ILogger log)
{
    private readonly RangeCheck _check = new(settings, ring);
    private readonly ChunkReader _chunks = new(settings, front, log);

    /// <summary>A range holds its permit only while it reads a chunk, not while its client receives it.</summary>
    private readonly Ceiling _ranges =
        new(settings.MaxScans, "ranges arrive faster than the node can read them (kv.range.max-open)");

    public ValueTask HandleAsync(HttpContext context)
    {
        if (_check.Check(context, out var request, out var form) is { } problem)
            return context.RefuseAsync(problem);
        if (grants.Check(context, MayRead(request!)) is { } refusal)
            return context.RefuseAsync(refusal);
        var status = ReadConditions.Evaluate(context.Request.Headers, tag: null, modified: null);
        return status == 200 ? AnswerAsync(context, request!, form) : EntityReply.WriteUnmet(context, status);
    }

    private static Func<ApiKey, bool> MayRead(RangeEntities range) => caller => caller.MayRead(range.Start, range.End);

    private async ValueTask AnswerAsync(HttpContext context, RangeEntities request, RangeForm form)
    {
        using var permit = grants.Follow(context, MayRead(request));
        await using var cutOff = permit?.Revoked.Register(context.Abort) ?? default;
        using var lease = admission.Memory.Lease();
        request = request with { Memory = lease, Trail = Exchange.Of(context).Trail.Ref };
        var reply = await FirstAsync(context, request);
        if (reply is not RangeChunk first)
        {
            await EntityReply.WriteAsync(context, request, OutageNote.AddTo(reply, ring), settings.TimeProvider);
            return;
        }

        try
        {
            await SendAsync(context, request, form, first);
        }
        catch when (context.Response.HasStarted)
        {
            // Kestrel would close in order, which completes a body without chunks.
            Exchange.Of(context).Fail();
            throw;
        }
        finally
        {
            if (!first.IsLast)
                first.Stream.Tell(EndRange.Instance, ActorRefs.NoSender);
        }
    }

    private ValueTask<ClientReply> FirstAsync(HttpContext context, RangeEntities request) =>
        ScanAsync(Requester.Of(context), request, request.Timeout, left => _chunks.FirstAsync(request, left));

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ClientReply> NextAsync(HttpContext context, RangeEntities request, RangeChunk first)
    {
        var (exchange, began) = (Exchange.Of(context), settings.TimeProvider.GetTimestamp());
        var from = Requester.Of(exchange) with { IsUnderway = true, Gone = default };
        var reply = await ScanAsync(from, request, settings.RangeIdleTimeout, _ => _chunks.NextAsync(request, first));
        exchange.Took += settings.TimeProvider.GetElapsedTime(began);
        return reply;
    }

    /// <summary>Until it is read, a chunk counts as the largest possible.</summary>
    private ValueTask<ClientReply> ScanAsync(
        Requester from, RangeEntities request, TimeSpan timeout, Func<TimeSpan, ValueTask<ClientReply>> read)
    {
        var work = Work.OfScan(request, settings.RangeChunkSize, _ranges);
        var bytes = ChunkReader.ChargeOf(request, Math.Max(settings.RangeChunkSize, settings.MaxValueSize));
        return admission.ScanAsync(from, work, new(MemoryUse.Scan, request.Memory!, bytes), timeout, read);
    }

    private async ValueTask SendAsync(HttpContext context, RangeEntities request, RangeForm form, RangeChunk first)
    {
        if (first.From > 0)
            context.Response.Headers["Kv-Acks"] = $"{first.Acks}/{first.From}";
        LeftOutHeader.Set(context.Response, first);
        await context.BeginStreamAsync(StatusOf.Reply(request, first), form.ContentType, form.IsChunked);
        if (context.Request.Method is "HEAD")
            return;

        if (!form.IsChunked)
            ResetOnClose(context, true);
        var isComplete = await TrySendAllAsync(context, request, form, first);
        if (isComplete && !form.IsChunked)
            ResetOnClose(context, false);
    }

    /// <summary>
    /// Without chunks, an orderly close means a complete body, and that is how the kernel closes the sockets of a
    /// killed process. A linger time of zero makes it reset the connection instead.
    /// </summary>
    private static void ResetOnClose(HttpContext context, bool resets)
    {
        try
        {
            context.Features.Get<IConnectionSocketFeature>()?.Socket.LingerState = new LingerOption(resets, 0);
        }
        catch (Exception e) when (e is ObjectDisposedException or SocketException)
        {
            // The client has gone.
            context.Abort();
        }
    }

    private async ValueTask<bool> TrySendAllAsync(
        HttpContext context, RangeEntities request, RangeForm form, RangeChunk first)
    {
        var writer = new RangeWriter(context.Response.BodyWriter, form) { NamesLeftOut = request.WaitsForAll };
        var pace = new StreamPace(context, settings);
        using var idle = new CancellationTokenSource(Timeout.InfiniteTimeSpan, settings.TimeProvider);
        // Unused time carries over to the next chunk: a client may pause, but not be slow all along.
        var spare = settings.SlowTransfer;
        for (var chunk = first; ;)
        {
            var size = chunk.Entries.Sum(entry => (long)ScannedPage.SizeOf(entry));
            request.Memory!.Resize(ChunkReader.ChargeOf(request, size) + writer.GrowthOf(chunk));
            var earned = SlowTransfer.TimeFor(Math.Max(size, settings.RangeChunkSize), settings);
            var allowed = Math.Max(earned.Ticks, Math.Min((spare + earned).Ticks, settings.SlowTransfer.Ticks));
            using (var transfer = new SlowTransfer(admission.Memory, settings, TimeSpan.FromTicks(allowed)))
            {
                await using var cutOff = transfer.CutOff.Register(context.Abort);
                if (!await TrySendAsync(context, chunk, writer, pace, idle))
                    return false;
                spare = transfer.Left;
            }

            if (chunk.IsLast)
                return true;
            var reply = await NextAsync(context, request, first);
            if (reply is not RangeChunk next)
            {
                HttpLog.RangeCutOff(log, LoggedQueryOf(context), ReasonOf(reply));
                Exchange.Of(context).Fail();
                return false;
            }

            chunk = next;
        }
    }

    /// <returns>False when the client has gone.</returns>
    private async ValueTask<bool> TrySendAsync(
        HttpContext context, RangeChunk chunk, RangeWriter writer, StreamPace pace, CancellationTokenSource idle)
    {
        foreach (var entry in chunk.Entries)
            writer.Write(entry);
        if (chunk.IsLast)
            writer.WriteEnd(chunk.LeftOut);

        var exchange = Exchange.Of(context);
        exchange.Meter.Load.AddPart(context, chunk.Entries.Count, writer.Written - exchange.Size.Streamed, Work.Scan);
        exchange.Size.Streamed = writer.Written;
        pace.Allow(writer.Written);
        idle.CancelAfter(settings.RangeIdleTimeout);
        try
        {
            var flushed = await context.Response.BodyWriter.FlushAsync(idle.Token);
            idle.CancelAfter(Timeout.InfiniteTimeSpan);
            // Under TLS a flush succeeds even after the socket has failed.
            var isConnected = context.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket.Connected;
            if (isConnected && !flushed.IsCompleted && !context.RequestAborted.IsCancellationRequested)
                return true;
            HttpLog.ClientGone(log, context.Request.Method, context.Request.Path.Value!, "the range was abandoned");
        }
        catch (OperationCanceledException)
        {
            var reason = $"the client did not read a chunk within {settings.RangeIdleTimeout}";
            HttpLog.RangeCutOff(log, LoggedQueryOf(context), reason);
        }

        context.Abort();
        return false;
    }

    /// <summary>Leaves out unknown parameters, which may hold a secret.</summary>
    private static string LoggedQueryOf(HttpContext context) => QueryString
        .Create(context.Request.Query.Where(one => one.Key is "start" or "end" or "limit" or "cluster")).ToString();

    private static string ReasonOf(ClientReply reply) => reply switch
    {
        NotEnoughReplicas few => few.Detail,
        Unavailable unavailable => unavailable.Detail,
        _ => throw new InvalidOperationException($"unexpected reply to a range: {reply.GetType().Name}"),
    };
}
