using KvMessages;
using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Tests.Repair;

public sealed class ExchangeRulesTests
{
    private static readonly RepairMark Past = new(1, new Version(100), new Version(100));
    private static readonly Participant A = Owner("a");
    private static readonly Participant B = Owner("b");

    public static TheoryData<string> Unsound => ["emptied", "rolled back", "no owner"];

    [Fact]
    public void The_newest_entry_goes_to_the_targets_that_lack_it()
    {
        Assert.Equal("a -> b c", Judge([A, B, Owner("c")], Value(200), Value(150), null));
        Assert.Equal("b -> a", Judge([A, B], Value(200), Tombstone(200)));
        Assert.Null(Judge([A, B], Value(200), Value(200)));
    }

    [Fact]
    public void A_row_that_is_replaced_or_removed_counts_for_its_batch_like_a_value_that_is_copied()
    {
        var large = Value(150) with { Size = 1_000_000 };
        var cleanup = B with { Role = Role.Cleanup, IsOwner = false };

        Assert.Equal(large.Size, new ExchangeRules([A, B]).Judge([large, null])!.LargestValue);
        Assert.Equal(large.Size, new ExchangeRules([A, B]).Judge([Tombstone(200), large])!.LargestValue);
        Assert.Equal(large.Size, new ExchangeRules([A, cleanup]).Judge([large, large])!.LargestValue);
        Assert.Equal(1, new ExchangeRules([A, cleanup]).Judge([large, Value(120)])!.LargestValue);
    }

    [Fact]
    public void A_source_gets_nothing_and_a_stray_only_the_keys_that_it_has()
    {
        var stray = B with { Role = Role.Stray, IsOwner = false };

        Assert.Null(Judge([A, B with { Role = Role.Source }], Value(200), Value(150)));
        Assert.Null(Judge([A, stray], Value(200), null));
        Assert.Equal("a -> b", Judge([A, stray], Value(200), Value(150)));
        Assert.Equal("b -> a", Judge([A, stray], null, Value(150)));
    }

    [Theory]
    [MemberData(nameof(Unsound))]
    public void An_old_value_that_no_sound_copy_has_is_removed_and_a_recent_one_spreads(string kind)
    {
        var unsound = kind switch
        {
            "emptied" => B with { Summary = B.Summary with { IsWhole = false } },
            "rolled back" => B with { Summary = B.Summary with { Mark = default } },
            _ => B with { IsOwner = false },
        };

        Assert.Equal("b -> , purge b", Judge([A, unsound], null, Value(99)));
        Assert.Equal("b -> a", Judge([A, unsound], null, Value(100)));
        Assert.True(new ExchangeRules([A with { Role = Role.Source }, unsound]).Differ([0, 5]));
    }

    [Fact]
    public void An_old_value_that_a_sound_copy_has_is_alive() => Assert.Equal("a -> b", Judge([A, B], Value(50), null));

    [Fact]
    public void The_only_owner_keeps_its_restored_data()
    {
        var restored = A with { Summary = default };

        Assert.Null(Judge([restored, B with { Role = Role.Source, IsOwner = false }], Value(50), null));
    }

    [Fact]
    public void An_old_tombstone_spreads_only_onto_a_value_and_stays_until_its_own_replica_is_settled()
    {
        var behind = B with { Summary = B.Summary with { Mark = Past with { Settled = Version.None } } };

        Assert.Equal("b -> , purge b", Judge([A, B], null, Tombstone(50)));
        Assert.Null(Judge([A, behind], null, Tombstone(50)));
        Assert.Equal("b -> a", Judge([A, B, Owner("c")], Value(50), Tombstone(50), null));
    }

    [Fact]
    public void A_cleanup_hands_over_missing_entries_and_lists_only_where_it_has_rows()
    {
        Participant[] participants = [A, B with { Role = Role.Cleanup, IsOwner = false }];

        Assert.Equal("b -> a, purge b", Judge(participants, Value(150), Value(200)));
        Assert.True(new ExchangeRules(participants).Differ([5, 5]));
        Assert.False(new ExchangeRules(participants).Differ([5, 0]));
    }

    [Theory]
    [InlineData("target", 5, "target", 5, false)]
    [InlineData("target", 5, "source", 7, true)]
    [InlineData("stray", 5, "source", 7, true)]
    [InlineData("source", 5, "source", 7, false)]
    [InlineData("target", 0, "source", 7, true)]
    [InlineData("stray", 0, "source", 7, false)]
    [InlineData("stray", 5, "source", 0, true)]
    [InlineData("target", 5, "source", 0, false)]
    [InlineData("stray", 5, "unsound source", 0, false)]
    [InlineData("unsound source", 5, "source", 0, false)]
    public void Trees_are_compared_only_where_a_copy_may_have_to_change(
        string a, int hashOfA, string b, int hashOfB, bool differ) =>
        Assert.Equal(differ, new ExchangeRules([As(a, A), As(b, B)]).Differ([(ulong)hashOfA, (ulong)hashOfB]));

    [Theory]
    [InlineData("target", "b -> , purge b")]
    [InlineData("unsettled target", null)]
    [InlineData("stray", "b -> , purge b")]
    [InlineData("source", null)]
    [InlineData("unsound source", null)]
    public void A_deleted_key_is_purged_except_from_a_source_and_an_unsettled_owner(string b, string? repair) =>
        Assert.Equal(repair, Judge([A, As(b, B)], null, Tombstone(50)));

    [Theory]
    [InlineData(99, "a -> , purge a")]
    [InlineData(100, "a -> b")]
    public void A_tombstone_fills_a_gap_only_from_the_settled_version_on(int version, string repair) =>
        Assert.Equal(repair, Judge([A, B], Tombstone((ulong)version), null));

    [Fact]
    public void A_deleted_value_is_purged_without_getting_its_old_tombstone() =>
        Assert.Equal("a -> , purge a, purge b", Judge([A, As("stray", B)], Tombstone(60), Value(50)));

    [Fact]
    public void A_cleanup_does_not_hand_over_a_deleted_value() => Assert.Equal(
        "b -> , purge b", Judge([A, B with { Role = Role.Cleanup, IsOwner = false }], null, Value(50)));

    [Fact]
    public void Only_whole_owners_set_the_settled_version()
    {
        var emptied = A with { Summary = A.Summary with { IsWhole = false } };

        Assert.Equal(Past.Settled, new ExchangeRules([A, As("unsettled target", B)]).Settled);
        Assert.Equal(Version.None, new ExchangeRules([emptied, As("stray", B)]).Settled);
        Assert.Equal("b -> a", Judge([emptied, As("stray", B)], null, Value(50)));
    }

    private static Participant As(string kind, Participant owner) => kind switch
    {
        "target" => owner,
        "unsettled target" =>
            owner with { Summary = owner.Summary with { Mark = Past with { Settled = Version.None } } },
        "source" => owner with { Role = Role.Source },
        "unsound source" => owner with { Role = Role.Source, IsOwner = false },
        "stray" => owner with { Role = Role.Stray, IsOwner = false },
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private static Participant Owner(string name) =>
        new(new RingMember(name, 0), Role.Target, IsOwner: true, new PartitionSummary(default, Past, IsWhole: true));

    private static EntryStamp Value(ulong version) => new(Key.Of("k"), new Version(version), IsTombstone: false, 1);

    private static EntryStamp Tombstone(ulong version) => Value(version) with { IsTombstone = true, Size = 0 };

    private static string? Judge(Participant[] participants, params EntryStamp?[] held) =>
        new ExchangeRules(participants).Judge(held) is { } repair
            ? $"{Names(repair.Holders)} -> {Names(repair.Receivers)}"
                + string.Concat(repair.Purges.Select(row => $", purge {row.Participant.Node}"))
            : null;

    private static string Names(Participant[] participants) => string.Join(' ', participants.Select(each => each.Node));
}
