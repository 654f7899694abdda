using System.Net.Sockets;
using KvHttp.Logging;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace KvHttp.Watches;

/// <summary>
/// Sends a prefix's events to one client. It asks for more only when the previous ones are sent, so a slow reader
/// holds one batch in memory while its changes merge in the node.
/// </summary>
internal sealed class EventStream(
    HttpContext context, OpenWatch watch, WatchQuery query, HttpSettings settings, ILogger log, WatchPlace place)
{
    private readonly EventWriter _writer = new(context.Response.BodyWriter, query);

    public async Task RunAsync()
    {
        // Each batch stays inside a call, so an idle stream keeps no values alive.
        var stream = await BeginAsync();
        while (stream is not null)
            stream = await SendAsync(await watch.NextAsync(stream) ?? Interruption());
    }

    private async Task<IActorRef?> BeginAsync()
    {
        var first = await watch.FirstAsync(watch.Request.Timeout) ?? Interruption();
        if (first is not (null or WatchEvents))
        {
            await EntityReply.WriteAsync(context, watch.Request, first, settings.TimeProvider);
            return null;
        }

        ApplyIdleTimeout();
        await ServerEvents.StartAsync(context, settings.RetryAfter);
        return context.Request.Method is "HEAD" ? null : await SendAsync(first);
    }

    /// <returns>Whom to ask for more; null when the stream is over.</returns>
    private async Task<IActorRef?> SendAsync(ClientReply? reply)
    {
        if (watch.Refusal is { } refusal)
        {
            ServerEvents.WriteEnd(context, refusal);
            await TryFlushAsync();
            return null;
        }

        if (reply is not WatchEvents batch)
        {
            if (reply is not null)
                await EndAsync(reply);
            return null;
        }

        using var escapes = watch.Charge(_writer.GrowthOf(batch.Events));
        _writer.Write(batch.Events);
        var bytes = batch.Events.OfType<WatchPut>().Sum(put => (long)put.Entry.Value.Length);
        if (Exchange.Of(context).Meter.Load is { IsOpen: true } tap)
        {
            var keys = batch.Events.Count(static change => change is WatchPut or WatchDelete);
            tap.AddPart(context, keys, query.WantsValues ? bytes : 0);
        }

        return await TryFlushAsync(bytes) ? batch.Stream : null;
    }

    private async Task EndAsync(ClientReply reply)
    {
        ServerEvents.WriteEnd(context, reply switch
        {
            NotEnoughReplicas few => Problems.NotEnoughReplicas(watch.Request, few),
            Unavailable unavailable => Problems.Unavailable(watch.Request, unavailable),
            _ => throw new InvalidOperationException($"unexpected reply to a stream: {reply.GetType().Name}"),
        });
        await TryFlushAsync();
    }

    /// <returns>Null if the client has closed the connection, which is how streams normally end.</returns>
    private Unavailable? Interruption() =>
        place.WhyEnded is { } reason ? new Unavailable(reason, settings.RetryAfter) : null;

    /// <param name="valueBytes">Large values may take longer while memory is short.</param>
    private async Task<bool> TryFlushAsync(long valueBytes = 0)
    {
        var flush = context.Response.BodyWriter.FlushAsync().AsTask();
        // However small its values, a stream that is stuck holds events and keys.
        using var transfer = flush.IsCompleted ? null : watch.GiveWayIfSlow(valueBytes, context);
        try
        {
            var flushed = await flush.WaitAsync(settings.RangeIdleTimeout, settings.TimeProvider, place.Ended);
            return !flushed.IsCompleted && !context.RequestAborted.IsCancellationRequested;
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            if (error is TimeoutException)
                HttpLog.WatchCutOff(log, $"{context.Connection.RemoteIpAddress}", settings.RangeIdleTimeout);
            context.Abort();
            await flush;
            return false;
        }
    }

    /// <summary>
    /// Makes the idle timeout the only one. Kestrel's minimum rate would end a short pause. And heartbeats to a client
    /// that has vanished fit into the socket's buffer, where Linux would retransmit them for a quarter of an hour.
    /// </summary>
    private void ApplyIdleTimeout()
    {
        const int TcpUserTimeout = 18;
        context.Features.Get<IHttpMinResponseDataRateFeature>()?.MinDataRate = null;
        // A little longer, so that a client that merely does not read is logged first.
        var limit = int.CreateSaturating((settings.RangeIdleTimeout + settings.WatchHeartbeat).TotalMilliseconds);
        try
        {
            if (OperatingSystem.IsLinux() && context.Features.Get<IConnectionSocketFeature>() is { } feature)
                feature.Socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes(limit));
        }
        catch (Exception error) when (
            error is ObjectDisposedException or SocketException { SocketErrorCode: SocketError.ProtocolOption })
        {
            // The client has gone, which the next flush notices; or a sandbox's network stack lacks the option.
        }
    }
}
