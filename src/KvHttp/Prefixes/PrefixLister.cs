using Akka.Actor;
using KvHttp.Load;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvMessages;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvHttp.Prefixes;

/// <summary>Lists the keys that are to be deleted. It is admitted as any listing.</summary>
internal sealed class PrefixLister(HttpSettings settings, IActorRef front, Admission admission, ILogger log)
{
    /// <summary>Bytes for a key's operation, request and result.</summary>
    private const int Overhead = 512;

    private readonly ChunkReader _chunks = new(settings, front, log);

    /// <param name="lease">Afterwards it pays for the page's keys.</param>
    /// <returns>The page, or else why there is none.</returns>
    public async Task<(PrefixPage? Page, ProblemDocument? Problem)> ListAsync(
        HttpContext context, RangeEntities request, MemoryLease lease)
    {
        request = request with { Memory = lease };
        var size = Math.Min(settings.ListingPageSize, request.Limit * Key.MaxBytes);
        var places = Math.Clamp(Lanes.FullScan * size / settings.ListingPageSize, 1, Lanes.FullScan);
        var cost = new Cost(admission.Lanes.Listings, places, lease, ChunkReader.ChargeOf(request, size));
        using var pass = await admission.EnterAsync(cost, request.Timeout, context);
        var keys = new List<Key>();
        var reply = await _chunks.FirstAsync(request, pass);
        while (reply is RangeChunk chunk)
        {
            keys.AddRange(chunk.Entries.Select(entry => entry.Key));
            if (chunk.IsLast)
            {
                lease.Resize(keys.Sum(key => Overhead + (1L + request.Quorum.From) * key.Utf8.Length));
                return (new PrefixPage(keys, chunk.Next), null);
            }

            reply = await _chunks.NextAsync(request, chunk);
            if (reply is Unavailable)
                chunk.Stream.Tell(EndRange.Instance, ActorRefs.NoSender);
        }

        return (null, EntityReply.ProblemOf(request, OutageNote.AddTo(reply, settings)));
    }
}
