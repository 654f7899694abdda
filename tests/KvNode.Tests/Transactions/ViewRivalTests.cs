using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Callers of several ranks, and older nodes, share the list of views.</summary>
public sealed class ViewRivalTests : ViewStoryTest
{
    private ViewList Stored => ViewList.In(Ring.Row(HiddenKeys.Views));

    [Fact]
    public void Each_rank_has_room_for_four_views_whatever_the_others_hold()
    {
        foreach (var rank in Enum.GetValues<ViewRank>())
        {
            for (var count = 0; count < ViewRequest.MaxOnKey; count++)
                Assert.Equal(rank, ViewIds.RankOf(ReplyOf<ViewOpen>(OpeningAs(rank)).Id));
            ReplyOf<Unavailable>(OpeningAs(rank));
        }

        PutBoth("1").Finish();

        Assert.Equal(12, Stored.Open.Count);
        Assert.All(Stored.Open, view => Assert.Equal("a=0 b=0", Page(view.Id).Finish()));
    }

    [Fact]
    public void A_rival_that_changes_the_list_first_costs_no_second_write()
    {
        var rival = Open("a");

        var view = Assert.IsType<ViewOpen>(Overtaken(OpeningAs(ViewRank.Admin))).Id;
        Assert.IsType<ViewOpen>(Overtaken(Renew(view)));
        Assert.IsType<ViewClosed>(Overtaken(Close(view)));

        Assert.Equal(rival, Assert.Single(Stored.Open).Id);

        ClientReply? Overtaken(Procedure change)
        {
            change.Before("write views");
            Ring.Now += TimeSpan.FromSeconds(1);
            ReplyOf<ViewOpen>(Renew(rival));
            return change.After("write views").Reply;
        }
    }

    [Fact]
    public void A_late_renewal_does_not_bring_back_a_view_that_was_closed()
    {
        var view = Open();
        var renewal = Renew(view).Before("write views");

        Close(view).Finish();

        Assert.Equal(nameof(ViewClosed), renewal.Finish());
        Assert.Empty(Stored.Open);
    }

    [Fact]
    public void An_open_whose_view_was_closed_before_it_learned_the_outcome_takes_a_new_id()
    {
        var opening = Opening().LeaveUnknown("write views", isApplied: true);
        var first = Assert.Single(Stored.Open).Id;
        PutBoth("1").Finish();
        Close(first).Finish();

        Assert.Equal("a=1 b=1", Page(ReplyOf<ViewOpen>(opening).Id).Finish());
    }

    [Fact]
    public void A_change_fails_the_compare_and_set_of_an_older_node()
    {
        Open();
        var pruning = new PutEntity(HiddenKeys.Views, default, Patience, ViewList.ToBytes([]), null)
        {
            Condition = Condition.Match(Ring.Row(HiddenKeys.Views)!.Tag),
        };

        Open();

        Assert.IsType<ConditionFailed>(Ring.Apply(pruning));
    }

    private Procedure OpeningAs(ViewRank rank) => Other.Send(new OpenView(KeyPrefix.Empty, Patience) { Rank = rank });
}
