namespace KvMessages.Client;

internal static class ListingRequest
{
    /// <summary>A page of a prefix's keys. Whatever <paramref name="after"/> is, it stays within the prefix.</summary>
    public static RangeEntities Of(KeyPrefix prefix, Key? after, long limit, Quorum quorum, TimeSpan timeout)
    {
        var (start, afterStart) = after switch
        {
            { } inside when prefix.Matches(inside) => (inside, true),
            { } beyond when prefix.End is { } end && beyond.CompareTo(end) >= 0 => (end, false),
            _ => (prefix.Start, false),
        };
        return new RangeEntities(start, prefix.End, limit, IsCluster: true, quorum, timeout)
        {
            Given = new Quorum(0, 0),
            Listing = new ListingPage(afterStart, KeysOnly: true),
        };
    }
}
