using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Opening, renewing and closing views, and sweeping their images.</summary>
public sealed class ViewsTests : ViewStoryTest
{
    private IEnumerable<Version> OpenViews => ViewList.In(Ring.Row(HiddenKeys.Views)).Open.Select(view => view.Id);

    [Fact]
    public void Four_views_may_be_open_and_one_that_is_closed_makes_room()
    {
        Version[] views = [Open(), Open(), Open(), Open()];
        Assert.Contains("at most 4 may cover a key", ReplyOf<Unavailable>(Opening()).Detail);

        Assert.Equal(nameof(ViewClosed), Close(views[0]).Finish());

        Version[] expected = [.. views[1..], Open()];
        Assert.Equal(expected, OpenViews);
        Assert.DoesNotContain(views[0], expected);
    }

    [Theory]
    [InlineData("a b c d e f", "", true)]
    [InlineData("a a a b b b", "", true)]
    [InlineData("a a a a", "b", true)]
    [InlineData("a a ab ac", "a", true)]
    [InlineData("a a a a", "", false)]
    [InlineData("a a a a", "ab", false)]
    [InlineData("a ab abc abc", "a", false)]
    public void Only_views_that_cover_the_same_key_compete(string open, string wanted, bool opens)
    {
        foreach (var prefix in open.Split(' '))
            Open(prefix);

        Assert.Equal(opens, Opening(wanted).Finish() == nameof(ViewOpen));
    }

    [Fact]
    public void Exports_leave_views_to_followers_and_both_leave_one_to_a_save()
    {
        (ViewPurpose, int)[] room = [(ViewPurpose.Listing, 4), (ViewPurpose.Cut, 3), (ViewPurpose.Save, 1)];
        foreach (var (purpose, places) in room)
        {
            var open = new OpenView(KeyPrefix.Empty, Patience) { Purpose = purpose };
            for (var place = 0; place < places; place++)
                ReplyOf<ViewOpen>(Other.Send(open));

            ReplyOf<Unavailable>(Other.Send(open));
        }
    }

    [Fact]
    public void The_list_of_views_is_bounded_even_if_they_are_apart()
    {
        for (var part = 0; part < ViewRequest.MaxOpen; part++)
            Open($"{part}/");

        Assert.Contains("64 may be open in all", ReplyOf<Unavailable>(Opening("x")).Detail);
    }

    [Fact]
    public void A_refusal_lists_the_views_that_are_in_the_way()
    {
        Open("apart/");
        Version[] rivals = [.. Enumerable.Range(0, ViewRequest.MaxOnKey).Select(_ => Open("a/"))];

        Assert.Equal(rivals, ReplyOf<Unavailable>(Opening("a/b")).Views!);
    }

    [Fact]
    public void Views_that_are_opened_at_the_same_time_both_stay()
    {
        var slow = Opening().Before("write views");
        var quick = Open();

        Version[] expected = [quick, ReplyOf<ViewOpen>(slow).Id];

        Assert.Equal(expected, OpenViews);
    }

    [Fact]
    public void A_view_that_is_not_renewed_counts_until_somebody_closes_it()
    {
        var (abandoned, renewed) = (Open(), Open());
        Ring.Now += ViewRequest.Lifetime / 2;
        Assert.Equal(new ViewOpen(renewed), ReplyOf<ViewOpen>(Renew(renewed)));
        Ring.Now += ViewRequest.Lifetime / 2;
        PutBoth("1").Finish();
        Assert.Equal("a=0 b=0", Page(abandoned).Finish());

        Open();

        Assert.Equal(nameof(ViewClosed), Page(abandoned).Finish());
        Assert.Equal(nameof(ViewClosed), Renew(abandoned).Finish());
        Assert.Equal("a=0 b=0", Page(renewed).Finish());
    }

    [Fact]
    public void Whoever_may_not_read_its_prefix_can_neither_renew_nor_close_a_view()
    {
        var view = Open("a");
        var list = Ring.Row(HiddenKeys.Views);

        ReplyOf<ViewForbidden>(Other.Send(new RenewView(view, MayRead, Patience)));
        ReplyOf<ViewForbidden>(Other.Send(new CloseView(view, MayRead, Patience)));

        Assert.Same(list, Ring.Row(HiddenKeys.Views));

        static bool MayRead(KeyPrefix prefix) => prefix.ToString() != "a";
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_an_unknown_outcome_exactly_one_view_is_opened_and_closed(bool isApplied)
    {
        var view = ReplyOf<ViewOpen>(Opening().LeaveUnknown("write views", isApplied)).Id;
        Assert.Equal(view, Assert.Single(OpenViews));

        Assert.Equal(nameof(ViewClosed), Close(view).LeaveUnknown("write views", isApplied).Finish());

        Assert.Empty(OpenViews);
    }

    [Fact]
    public void Below_the_level_no_view_is_needed_but_only_a_scan_can_tell()
    {
        Ring.UsesTransactions = false;

        Assert.Equal("not applied", Opening().Fail("list keys").Finish());
        Assert.Equal(nameof(ViewNotNeeded), Opening().Finish());
        Assert.Equal(nameof(ViewClosed), Renew(new Version(7)).Finish());

        Assert.False(Ring.UsesTransactions);
        Assert.DoesNotContain(Ring.Rows, row => row.Key.IsHidden);
    }

    [Fact]
    public void A_node_that_learns_of_the_level_by_that_scan_opens_a_view()
    {
        Ring.UsesTransactions = false;
        var opening = Opening().Before("list keys");

        Ring.UsesTransactions = true;

        Assert.Equal(nameof(ViewOpen), opening.Finish());
    }

    [Fact]
    public void A_sweep_tombstones_the_images_of_closed_and_of_expired_views()
    {
        var closed = Open("a");
        Open("b");
        PutBoth("1").Finish();
        Close(closed).Finish();

        Other.SweepImages().Finish();
        Assert.Equal("b", Imaged);
        Ring.Now += ViewRequest.Lifetime;
        Other.SweepImages().Finish();

        Assert.Empty(Imaged);
        Assert.Empty(OpenViews);
    }

    [Fact]
    public void A_sweep_goes_on_behind_its_first_page()
    {
        var view = Open();
        foreach (var keys in Enumerable.Range(0, 300).Chunk(TransactionRequest.MaxOperations))
            Begin([.. keys.Select(key => Put($"k{key}", "1"))]).Finish();
        Close(view).Finish();
        Assert.Equal(300, Imaged.Split(' ').Length);

        Other.SweepImages().Finish();

        Assert.Empty(Imaged);
    }

    [Theory]
    [InlineData("scan")]
    [InlineData("read views")]
    [InlineData("tombstone")]
    public void A_sweep_that_may_have_left_images_fails(string step)
    {
        var view = Open("a");
        PutBoth("1").Finish();
        Close(view).Finish();

        var failure = Assert.Throws<StepFailedException>(() => Other.SweepImages().Fail(step));

        Assert.Equal((Procedure.Fault, "a"), (failure.Message, Imaged));
    }
}
