using System.Buffers;
using System.Text.Json;
using KvHttp.Access;

namespace KvHttp.Store;

/// <summary>
/// <c>/v0/keys</c>: one page of a prefix, read as a range over the cluster. The page is complete before its first byte
/// is sent, so every failure has a status, and a slow client keeps no range open.
/// </summary>
internal sealed class KeysRoute(
    HttpSettings settings, LiveRing ring, GrantCheck grants, PageReader pages, Admission admission)
{
    /// <summary>
    /// Only a full garbage collection frees the buffer of a full page. Idle buffers are outside the memory budget, so
    /// this pool keeps at most 8 MiB, where the shared one would keep some for each thread.
    /// </summary>
    private readonly ArrayPool<byte> _buffers = ArrayPool<byte>.Create(maxArrayLength: 2 << 20, maxArraysPerBucket: 2);

    public ValueTask HandleAsync(HttpContext context)
    {
        if (KeysQuery.Parse(context.Request.QueryString.Value, settings.MaxListingLimit, out var query) is { } error)
            return context.RefuseAsync(Problems.BadParameter(error));
        if (context.Warn(query.Ignored) is { } slip)
            return context.RefuseAsync(slip);
        if (grants.Check(context, caller => caller.MayRead(query.Prefix)) is { } refusal)
            return context.RefuseAsync(refusal);
        var nodes = ring.Nodes();
        if (nodes < 1)
            return context.RefuseAsync(Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter));
        var status = ReadConditions.Evaluate(context.Request.Headers, tag: null, modified: null);
        return status == 200
            ? AnswerAsync(context, RequestOf(query, Math.Min(ring.Copies(), nodes), settings), query.Encoding)
            : EntityReply.WriteUnmet(context, status);
    }

    public static RangeEntities RequestOf(KeysQuery query, int copies, HttpSettings settings)
    {
        var quorum = Quorum.Majority(copies);
        var request = ListingRequest.Of(query.Prefix, query.After, query.Limit, quorum, settings.RangePageTimeout);
        return request with
        {
            // A view is for saving, which must not leave a node out. But a majority has each image.
            WaitsForAll = query.WaitsForAll || (query.View is not null && !query.ImagesOnly),
            Listing = request.Listing! with
            {
                KeysOnly = !query.WantsValues,
                Folders = query.Folders,
                WantsSizes = query.WantsSizes,
                View = query.View,
                ImagesOnly = query.ImagesOnly,
            },
        };
    }

    private async ValueTask AnswerAsync(HttpContext context, RangeEntities request, ValueEncoding encoding)
    {
        using var lease = admission.Memory.Lease();
        using var body = new PooledBuffer(_buffers);
        if (await ReadPageAsync(context, request with { Memory = lease }, encoding, body) is { } failure)
        {
            await EntityReply.WriteAsync(context, request, failure, settings.TimeProvider);
            return;
        }

        // Kestrel keeps a copy until the client has read it.
        lease.Resize((long)body.Capacity + body.WrittenCount);
        using var transfer = new SlowTransfer(admission.Memory, settings, body.WrittenCount);
        await using var cutOff = transfer.CutOff.Register(context.Abort);
        await context.SendAsync(200, ContentTypes.Json, body.WrittenMemory);
    }

    /// <returns>Null when the body holds the page; otherwise why there is none.</returns>
    private async ValueTask<ClientReply?> ReadPageAsync(
        HttpContext context, RangeEntities request, ValueEncoding encoding, PooledBuffer body)
    {
        await using var json = new Utf8JsonWriter(body, EntryJson.Options);
        json.WriteStartObject();
        json.WriteStartArray("entries"u8);
        var names = new List<Key>();
        var listing = request.Listing!;
        var reply =
            await pages.ReadAsync(context, request, chunk => WriteEntries(json, listing, encoding, chunk, names));
        if (reply is not RangeChunk last)
            return reply;
        context.Response.Headers["Kv-Acks"] = $"{last.Acks}/{last.From}";
        LeftOutHeader.Set(context.Response, last);
        // A proxy may drop the parameter, which the client must be able to tell.
        if (listing.View is { } view)
            context.Response.Headers["Kv-View"] = view.ToString();
        // Replicas serve only nodes with their own ring, so the scan has brought this node's ring up to date.
        if (!ring.UsesTransactions())
            context.Response.Headers["Kv-Transactions"] = "none";
        WriteEnd(json, listing, names, last.Next);
        return null;
    }

    /// <param name="names">Gets the folders or the absent keys, for each of which the chunk has one entry.</param>
    private static void WriteEntries(
        Utf8JsonWriter json, ListingPage listing, ValueEncoding encoding, RangeChunk chunk, List<Key> names)
    {
        for (var i = 0; i < chunk.Entries.Count; i++)
        {
            if (listing.Folders?.FolderOf(chunk.Entries[i].Key) is { } folder)
                names.Add(folder);
            else if (listing.ImagesOnly && chunk.Entries[i].IsTombstone)
                names.Add(chunk.Entries[i].Key);
            else
                EntryJson.Write(json, chunk.Entries[i], listing.KeysOnly ? null : encoding, chunk.Sizes?[i]);
        }
    }

    private static void WriteEnd(Utf8JsonWriter json, ListingPage listing, List<Key> names, Key? next)
    {
        json.WriteEndArray();
        if (listing.Folders is not null || listing.ImagesOnly)
        {
            json.WriteStartArray(listing.ImagesOnly ? "absent"u8 : "folders"u8);
            foreach (var name in names)
                json.WriteStringValue(name.Utf8.Span);
            json.WriteEndArray();
        }

        if (next is not null)
            json.WriteString("next"u8, next.Utf8.Span);
        json.WriteEndObject();
    }
}
