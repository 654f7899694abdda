using System.Text;
using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>Between the ranges that a client wants and knows, and the messages of the store.</summary>
internal static class RangeCalls
{
    /// <param name="copies">Replicas of a key: a majority of them is asked.</param>
    public static RangeEntities RequestOf(PlannedRange planned, int copies) => new(
        Key.Of(planned.FirstKey),
        planned.EndKey is { } end ? Key.Of(end) : null,
        planned.PageSize ?? planned.Limit ?? long.MaxValue,
        planned.IsCluster,
        planned.IsCluster ? Quorum.Majority(copies) : new Quorum(1, 1),
        planned.Timeout)
    {
        Listing = planned.PageSize is null ? null : new ListingPage(AfterStart: false, KeysOnly: false)
        {
            Folders = planned.Delimiter is { } delimiter ? new FolderRule(PrefixLength: 0, Key.Of(delimiter)) : null,
        },
    };

    /// <summary>The listing's page that follows the key or folder.</summary>
    public static RangeEntities PageAfter(RangeEntities page, Key next) =>
        page with { Start = next, Listing = page.Listing! with { AfterStart = true } };

    public static RangeItem ItemOf(Entry entry) => new(
        Encoding.ASCII.GetString(entry.Key.Utf8.Span),
        Encoding.ASCII.GetString(entry.Value.Span),
        entry.Tag.Value,
        entry.ExpiresAt);
}
