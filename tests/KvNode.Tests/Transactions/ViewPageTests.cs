using KvMessages;

namespace KvNode.Tests.Transactions;

public sealed class ViewPageTests : ViewStoryTest
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(100)]
    public void Pages_of_any_limit_make_up_the_cut(int limit)
    {
        Begin(Put("c", "0"), Put("d", "0"), Put("dd", "0"), Put("h", "0"), Put("i", "0")).Finish();
        var cut = LocalRows;
        var view = Open();
        Begin(Delete("b"), Delete("c"), Delete("dd"), Put("h", "1"), Delete("i")).Finish();
        Begin(Put("aa", "1"), Put("e", "1"), Put("f", "1"), Put("g", "1")).After("commit");

        var listed = new List<Entry>();
        for (var request = Listing(view) with { Limit = limit }; ;)
        {
            var page = ReplyOf<RangeChunk>(Other.Send(request));
            Assert.InRange(page.Entries.Count, 0, limit);
            listed.AddRange(page.Entries);
            if (page.Next is not { } next)
                break;
            Assert.True(next.CompareTo(request.Start) > 0, "the page did not advance");
            request = request with { Start = next, Listing = request.Listing! with { AfterStart = true } };
        }

        Assert.Equal(cut, Texts.Pairs(listed));
    }

    [Fact]
    public void Pages_of_images_have_only_what_later_transactions_have_replaced_and_the_absent_keys()
    {
        var view = Open();
        Begin(Put("a", "1"), Put("aa", "1"), Put("c", "1")).Finish();
        var request = Listing(view) with { Limit = 2 };
        request = request with { Listing = request.Listing! with { ImagesOnly = true } };

        var first = ReplyOf<RangeChunk>(Other.Send(request));
        var second = ReplyOf<RangeChunk>(
            Other.Send(request with { Start = first.Next!, Listing = request.Listing with { AfterStart = true } }));

        Assert.Equal("a=0", Texts.Pairs([first.Entries[0]]));
        Assert.Equal(
            [("a", false), ("aa", true), ("c", true)],
            first.Entries.Concat(second.Entries).Select(entry => ($"{entry.Key}", entry.IsTombstone)));
        Assert.Null(second.Next);
        Close(view).Finish();
        Assert.Equal(nameof(ViewClosed), Other.Send(request).Finish());
    }

    [Fact]
    public void A_page_without_values_has_the_sizes_and_tags_of_the_cut()
    {
        Write("b", "four");
        var tag = TagOf("a");
        var request = Listing(Open());
        Begin(Put("a", "much longer")).Finish();
        request = request with { Listing = request.Listing! with { KeysOnly = true, WantsSizes = true } };

        var page = ReplyOf<RangeChunk>(Other.Send(request));

        Assert.Equal(("a= b=", tag), (Texts.Pairs(page.Entries), page.Entries[0].Tag));
        Assert.Equal([1, 4], page.Sizes!);
    }

    [Theory]
    [InlineData("a", "a=0")]
    [InlineData("ab", "")]
    [InlineData("b", nameof(OutsideView))]
    [InlineData("", nameof(OutsideView))]
    public void A_view_keeps_and_lists_only_the_keys_of_its_prefix(string prefix, string page)
    {
        var view = Open("a");

        PutBoth("1").Finish();

        Assert.Equal(("a", page), (Imaged, Page(view, prefix).Finish()));
    }

    [Theory]
    [InlineData("list keys")]
    [InlineData("list images")]
    [InlineData("read views")]
    public void A_page_fails_with_any_of_its_steps(string step) =>
        Assert.Equal(Procedure.Fault, ReplyOf<NotEnoughReplicas>(Page(Open()).Fail(step)).Detail);

    [Fact]
    public void Below_the_level_no_view_is_open_and_no_hidden_key_is_asked_for()
    {
        Ring.UsesTransactions = false;
        var page = Page(new Version(7));

        Assert.Equal(nameof(ViewClosed), page.Finish());
        Assert.Equal(["list keys"], page.Taken);
    }
}
