using KvMessages;
using KvNode.Replica;

namespace KvNode.Tests.Replica.Partitions;

public sealed class ShownVersionsTests
{
    private static readonly Key Key = Key.Of("k");

    private readonly ShownVersions _shown = new(At(10));

    [Theory]
    [InlineData(9, true)]
    [InlineData(10, true)]
    [InlineData(11, false)]
    public void What_is_not_newer_than_the_bound_may_have_been_shown(int version, bool expected)
    {
        Assert.Equal(expected, _shown.MayHave(At(version)));
        Assert.False(_shown.Has(At(version)));
    }

    [Fact]
    public void Shown_versions_are_remembered_individually()
    {
        _shown.Add(At(20));

        Assert.True(_shown.Has(At(20)));
        Assert.True(_shown.MayHave(At(20)));
        Assert.False(_shown.MayHave(At(19)));
    }

    [Fact]
    public void What_is_forgotten_may_have_been_shown()
    {
        _shown.Add(At(20));
        for (var i = 0; i < ShownVersions.Capacity; i++)
            _shown.Add(At(1_000 + i));

        Assert.False(_shown.Has(At(20)));
        Assert.True(_shown.MayHave(At(19)));
        Assert.False(_shown.MayHave(At(21)));
        Assert.True(_shown.Has(At(1_000)));
    }

    [Fact]
    public void What_is_shown_again_and_again_is_remembered_once()
    {
        _shown.Add(At(20));
        for (var i = 0; i < ShownVersions.Capacity; i++)
            _shown.Add(At(30));

        Assert.True(_shown.Has(At(20)));
    }

    [Fact]
    public void A_pending_lift_may_have_been_shown_but_proves_nothing()
    {
        _shown.AddPending(Lift(20, to: 30));

        Assert.True(_shown.MayHave(At(20)));
        Assert.True(_shown.MayHave(At(30)));
        Assert.True(_shown.MayHaveForgotten(At(20)));
        Assert.False(_shown.Has(Key, At(30)));
        Assert.Empty(_shown.VersionsOf(Key, At(20)));
        Assert.False(_shown.MayHaveForgotten(At(21)));
    }

    [Fact]
    public void A_pending_lift_that_is_seen_by_its_version_keeps_its_tag()
    {
        _shown.AddPending(Lift(20, to: 30));

        _shown.Add(Key, At(30));

        Assert.Equal([At(30)], _shown.VersionsOf(Key, At(20)));
        Assert.False(_shown.MayHaveForgotten(At(20)));
    }

    [Fact]
    public void A_held_version_does_not_become_pending_again()
    {
        _shown.Add(Lift(20, to: 30));

        _shown.AddPending(Lift(20, to: 30).Expire());

        Assert.True(_shown.Has(Key, At(30)));
    }

    [Fact]
    public void A_pending_lift_that_is_forgotten_may_have_been_shown()
    {
        _shown.AddPending(Lift(20, to: 30));
        for (var i = 0; i < ShownVersions.Capacity; i++)
            _shown.Add(At(1_000 + i));

        Assert.True(_shown.MayHave(At(30)));
        Assert.True(_shown.MayHaveForgotten(At(20)));
        Assert.Empty(_shown.VersionsOf(Key, At(20)));
    }

    [Fact]
    public void A_version_that_was_shown_of_one_key_proves_nothing_for_another()
    {
        var other = Key.Of("other");
        _shown.Add(Lift(20, to: 30));

        Assert.False(_shown.Has(other, At(30)));
        Assert.Empty(_shown.VersionsOf(other, At(20)));

        _shown.Add(other, At(30));

        Assert.True(_shown.Has(other, At(30)));
        Assert.Equal([At(30)], _shown.VersionsOf(Key, At(20)));
    }

    private static Entry Lift(int tag, int to) => Entry.Put(Key, At(tag), new byte[1]).Lift(At(to));

    private static Version At(int milliseconds) => Version.Of(milliseconds, 0, 0);
}
