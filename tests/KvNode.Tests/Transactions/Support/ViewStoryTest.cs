using KvMessages;

namespace KvNode.Tests.Transactions;

/// <summary>A story in which snapshots are saved.</summary>
public abstract class ViewStoryTest : StoryTest
{
    /// <summary>The keys that have an image, once for each view.</summary>
    private protected string Imaged => string.Join(' ', Ring.Rows
        .Where(row => !row.IsTombstone && row.Key.Utf8.Span.StartsWith(HiddenKeys.Images.Start.Utf8.Span))
        .Select(row => HiddenKeys.SubjectOf(row.Key)));

    private protected static T ReplyOf<T>(Procedure procedure)
    {
        procedure.Finish();
        return Assert.IsType<T>(procedure.Reply);
    }

    /// <summary>A page of all keys with the prefix.</summary>
    private protected static RangeEntities Listing(Version view, string prefix = "")
    {
        var keys = KeyPrefix.Of(prefix);
        return new RangeEntities(keys.Start, keys.End, Limit: 1000, IsCluster: true, default, Patience)
        {
            Listing = new ListingPage(AfterStart: false, KeysOnly: false) { View = view },
        };
    }

    private protected Procedure Opening(string prefix = "") => Other.Send(new OpenView(KeyPrefix.Of(prefix), Patience));

    private protected Version Open(string prefix = "") => ReplyOf<ViewOpen>(Opening(prefix)).Id;

    private protected Procedure Renew(Version view) => Other.Send(new RenewView(view, _ => true, Patience));

    private protected Procedure Close(Version view) => Other.Send(new CloseView(view, _ => true, Patience));

    private protected Procedure Page(Version view, string prefix = "") => Other.Send(Listing(view, prefix));
}
