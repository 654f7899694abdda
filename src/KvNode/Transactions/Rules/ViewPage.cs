namespace KvNode.Transactions.Rules;

/// <summary>
/// A page of a listing through a view. A transaction writes its images before its values, and images are swept only
/// after their view is closed. So the page reads the keys, then their images, and then checks the view. It reads the
/// vetoes last too, since even an image may hold a value of a transaction that has cast one.
/// </summary>
internal sealed class ViewPage(RangeEntities request, Version viewId, IProcedureHost host)
{
    private readonly ListingPage _listing = request.Listing! with { View = null, ImagesOnly = false };
    private readonly bool _imagesOnly = request.Listing.ImagesOnly;

    /// <summary>A page of images scans an empty range of keys.</summary>
    private Key? KeysEnd => _imagesOnly ? request.Start : request.End;

    /// <returns>The whole page as a last <see cref="RangeChunk"/>, or why there is none.</returns>
    public async Task<ClientReply> ReadAsync()
    {
        try
        {
            var keys = await ListAsync(request with { Listing = _listing, End = KeysEnd });
            // The scan has brought this node's ring up to date. If that still allows no intents, no view is open.
            if (!host.UsesTransactions)
                return new ViewClosed();
            var images = await ListAsync(ImagesUpTo(keys.Next));
            var registers = new Registers(host, host.Now + request.Timeout);
            var views = registers.ReadViewsAsync();
            var vetoes = Veto.DigestAsync(registers);
            await Fork.WhenAll([views, vetoes]);
            if ((await views).Find(viewId) is not { } view)
                return new ViewClosed();
            if (await vetoes != view.Vetoes)
                return new ViewVetoed();
            return Covers(view.Prefix) ? Overlay(keys, images) : new OutsideView();
        }
        catch (StepFailedException failure)
        {
            return failure.Reply;
        }
    }

    private async Task<RangeChunk> ListAsync(RangeEntities range)
    {
        var reply = await host.RunAsync(range with { FirstTimeout = null });
        return reply as RangeChunk ?? throw new StepFailedException(reply);
    }

    /// <param name="last">Null = to the end of the range.</param>
    private RangeEntities ImagesUpTo(Key? last)
    {
        var end = last is null ? request.End : KeyPrefix.Of(last).End;
        var start = HiddenKeys.Image(viewId, request.Start);
        return request with
        {
            Key = start,
            Start = start,
            End = end is null ? HiddenKeys.EndOfImages(viewId) : HiddenKeys.Image(viewId, end),
            Listing = new ListingPage(_listing.AfterStart, KeysOnly: false),
            // Images are written to a majority.
            WaitsForAll = false,
        };
    }

    private bool Covers(KeyPrefix prefix) => request.Start.CompareTo(prefix.Start) >= 0
        && (prefix.End is null || request.End?.CompareTo(prefix.End) <= 0);

    private RangeChunk Overlay(RangeChunk keys, RangeChunk images)
    {
        var rows = new SortedDictionary<Key, (Entry Entry, int Size)>();
        foreach (var (index, entry) in keys.Entries.Index())
            rows[entry.Key] = (entry, keys.Sizes?[index] ?? entry.Value.Length);
        // An image's expiry is not judged again: the transaction that kept it may have extended the key's expiry.
        foreach (var saved in images.Entries.Select(Images.Read))
        {
            if (!saved.IsTombstone || _imagesOnly)
                rows[saved.Key] = (_listing.KeysOnly ? saved.WithoutValue() : saved, saved.Value.Length);
            else
                rows.Remove(saved.Key);
        }

        // The page ends where the shorter of the two scans ends, since keys or images are missing beyond that.
        var next = new[] { keys.Next, images.Next is { } image ? HiddenKeys.SubjectOf(image) : null }.Min();
        var page = rows.Values.TakeWhile(row => next is null || row.Entry.Key.CompareTo(next) <= 0).ToList();
        if (page.Count > request.Limit)
            (page, next) = (page[..(int)request.Limit], page[(int)request.Limit - 1].Entry.Key);
        return keys with
        {
            Entries = page.ConvertAll(row => row.Entry),
            Sizes = _listing.WantsSizes ? page.ConvertAll(row => row.Size) : null,
            Next = next,
        };
    }
}
