namespace KvNode.Tests.Transactions;

/// <summary>A view divides all transactions, and its pages show only those before it.</summary>
public sealed class CutTests : ViewStoryTest
{
    [Fact]
    public void A_transaction_that_has_begun_but_written_no_intent_lies_behind_a_new_view()
    {
        var both = PutBoth("1").Before("open slot");
        var view = Open();
        Assert.Equal("a=0", Page(view, "a").Finish());

        both.Finish();

        Assert.Equal("b=0", Page(view, "b").Finish());
    }

    [Fact]
    public void A_page_waits_for_a_transaction_that_has_not_seen_the_view()
    {
        var both = PutBoth("1").After("read views");
        var view = Open();
        var page = Page(view, "a").Before("pause");

        both.Finish();

        Assert.Equal(("a=1", "b=1"), (page.Finish(), Page(view, "b").Finish()));
    }

    [Fact]
    public void No_image_predates_a_write_that_was_acknowledged_before_the_view()
    {
        var both = PutBoth("1").Before("read views");
        Write("a", "acknowledged");
        var view = Open();

        both.Finish();

        Assert.Equal("a=acknowledged b=0", Page(view).Finish());
    }

    [Fact]
    public void No_new_value_shows_before_its_image_is_there()
    {
        var view = Open();
        Assert.Equal("a=0", Page(view, "a").Finish());

        PutBoth("1").After("commit");

        Assert.Equal("b=0", Page(view, "b").Finish());
    }

    [Fact]
    public void A_page_finds_the_image_of_every_new_value_that_it_has_scanned()
    {
        var view = Open();
        Assert.Equal("a=0", Page(view, "a").Finish());
        var page = Page(view, "b").Before("list keys");

        PutBoth("1").Finish();

        Assert.Equal("b=0", page.Finish());
    }

    [Fact]
    public void A_second_transaction_does_not_bring_in_half_of_the_first()
    {
        var view = Open();

        PutBoth("1").Finish();
        Begin(Put("b", "2")).Finish();

        Assert.Equal("a=0 b=0", Page(view).Finish());
    }

    [Fact]
    public void Each_open_view_has_its_own_cut()
    {
        var older = Open();
        Begin(Put("a", "1")).Finish();
        var newer = Open();

        PutBoth("2").Finish();

        Assert.Equal(("a=0 b=0", "a=1 b=0"), (Page(older).Finish(), Page(newer).Finish()));
    }

    [Fact]
    public void A_rename_behind_the_view_neither_adds_the_new_key_nor_removes_the_old_one()
    {
        var view = Open();

        Begin(Delete("a"), Put("c", "0")).Finish();

        Assert.Equal("a=0 b=0", Page(view).Finish());
    }

    [Fact]
    public void A_page_whose_view_is_closed_meanwhile_shows_nothing()
    {
        var view = Open();
        Assert.Equal("a=0", Page(view, "a").Finish());
        var page = Page(view, "b").Before("list keys");

        Close(view).Finish();
        PutBoth("1").Finish();

        Assert.Equal(nameof(ViewClosed), page.Finish());
    }

    [Fact]
    public void A_sweep_spares_the_images_of_a_view_that_has_opened_since_it_began()
    {
        var sweep = Other.SweepImages().Before("scan");
        var view = Open();
        Assert.Equal("a=0", Page(view, "a").Finish());
        PutBoth("1").Finish();

        sweep.Finish();

        Assert.Equal("b=0", Page(view, "b").Finish());
    }
}
