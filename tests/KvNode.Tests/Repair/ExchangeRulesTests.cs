using KvMessages;
using KvMessages.Repair;
using KvNode.Repair.Exchange;
using KvNode.Ring;

namespace KvNode.Tests.Repair;

public sealed class ExchangeRulesTests
{
    private static readonly RepairMark Past = new(1, new Version(100), new Version(100));
    private static readonly Party A = Owner("a");
    private static readonly Party B = Owner("b");

    public static TheoryData<string> Unsound => ["emptied", "rolled back", "no owner"];

    [Fact]
    public void The_newest_entry_goes_to_the_targets_that_lack_it()
    {
        Assert.Equal("a -> b c", Judge([A, B, Owner("c")], Value(200), Value(150), null));
        Assert.Equal("b -> a", Judge([A, B], Value(200), Tombstone(200)));
        Assert.Null(Judge([A, B], Value(200), Value(200)));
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
    public void A_shedder_hands_over_what_the_owners_lack_and_looks_only_where_it_has_entries()
    {
        Party[] parties = [A, B with { Role = Role.Cleanup, IsOwner = false }];

        Assert.Equal("b -> a, purge b", Judge(parties, Value(150), Value(200)));
        Assert.True(new ExchangeRules(parties).Differ([5, 5]));
        Assert.False(new ExchangeRules(parties).Differ([5, 0]));
    }

    private static Party Owner(string name) =>
        new(new RingMember(name, 0), Role.Target, IsOwner: true, new PartitionSummary(default, Past, IsWhole: true));

    private static EntryStamp Value(ulong version) => new(Key.Of("k"), new Version(version), IsTombstone: false, 1);

    private static EntryStamp Tombstone(ulong version) => Value(version) with { IsTombstone = true, Size = 0 };

    private static string? Judge(Party[] parties, params EntryStamp?[] held) =>
        new ExchangeRules(parties).Judge(held) is { } repair
            ? $"{Names(repair.Holders)} -> {Names(repair.Receivers)}"
                + string.Concat(repair.Purges.Select(row => $", purge {row.Party.Node}"))
            : null;

    private static string Names(Party[] parties) => string.Join(' ', parties.Select(party => party.Node));
}
