namespace KvHttp.Store;

/// <summary>Admits one page of a listing, and fetches all its chunks.</summary>
internal sealed class PageReader(
    HttpSettings settings, LiveRing ring, IActorRef front, Admission admission, ILogger log)
{
    /// <summary>The permits of a listing that may return a full page. The smallest listing takes one.</summary>
    private const int FullPage = 8;

    private readonly ChunkReader _chunks = new(settings, front, log);
    private readonly Ceiling _listings = new(
        (long)FullPage * settings.MaxScans, "listings arrive faster than the node can read them (kv.range.max-open)");

    /// <param name="take">Gets each chunk.</param>
    /// <returns>The last <see cref="RangeChunk"/>, or why there is no page.</returns>
    public ValueTask<ClientReply> ReadAsync(HttpContext context, RangeEntities request, Action<RangeChunk> take)
    {
        var exchange = Exchange.Of(context);
        request = request with { Trail = exchange.Trail.Ref };
        var size = SizeOf(request);
        var weight = (int)Math.Clamp(FullPage * size / settings.ListingPageSize, 1, FullPage);
        // Through a view, it holds the keys' images as well.
        var bytes = ChunkReader.ChargeOf(request, request.Listing!.View is null ? size : 2 * size);
        return admission.ScanAsync(
            Requester.Of(exchange), Work.OfScan(request, size, _listings) with { Weight = weight },
            new(MemoryUse.Scan, request.Memory!, bytes), request.Timeout,
            left => FetchAsync(exchange, request, left, take));
    }

    private async ValueTask<ClientReply> FetchAsync(
        Exchange exchange, RangeEntities request, TimeSpan left, Action<RangeChunk> take)
    {
        var reply = await _chunks.FirstAsync(request, left);
        while (reply is RangeChunk chunk)
        {
            take(chunk);
            // The page's bytes count with its response.
            exchange.Meter.Load.AddPart(exchange.Context, chunk.Entries.Count, bytes: 0, chunk.IsLast ? Work.Scan : 0);
            if (chunk.IsLast)
                return chunk;
            reply = await _chunks.NextAsync(request, chunk);
            if (reply is Unavailable)
                chunk.Stream.Tell(EndRange.Instance, ActorRefs.NoSender);
        }

        return OutageNote.AddTo(reply, ring);
    }

    /// <summary>The page's real size is not known yet, so it counts as the largest possible.</summary>
    private long SizeOf(RangeEntities request) => request.Listing!.KeysOnly
        ? Math.Min(settings.ListingPageSize, request.Limit * Key.MaxBytes)
        : Math.Max(settings.ListingPageSize, settings.MaxValueSize);
}
