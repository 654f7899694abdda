using KvHttp.Logging;

namespace KvHttp.Store;

/// <summary>Fetches a range's chunks. Each reply is a <see cref="RangeChunk"/>, or says why there is none.</summary>
internal sealed class ChunkReader(HttpSettings settings, IActorRef front, ILogger log)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>A range holds its chunk, the chunk's text, and a page from each node that it reads.</summary>
    public static long ChargeOf(RangeEntities request, long chunkSize) => chunkSize * (2 + request.Quorum.From);

    /// <param name="left">What the wait for admission has left of the timeout.</param>
    public ValueTask<ClientReply> FirstAsync(RangeEntities request, TimeSpan left) =>
        AskAsync(front, request with { FirstTimeout = left }, request);

    public ValueTask<ClientReply> NextAsync(RangeEntities request, RangeChunk previous) =>
        AskAsync(previous.Stream, NextChunk.Instance, request);

    private async ValueTask<ClientReply> AskAsync(IActorRef target, object message, RangeEntities request)
    {
        var timeout = request.Timeout + Grace;
        try
        {
            return await target.Ask<ClientReply>(message, timeout);
        }
        catch (AskTimeoutException)
        {
            HttpLog.NotAnswered(log, message.GetType().Name, timeout);
            return new Unavailable("the request was not answered in time", settings.RetryAfter);
        }
    }
}
