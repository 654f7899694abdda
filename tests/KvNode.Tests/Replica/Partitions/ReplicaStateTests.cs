using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Partitions;

namespace KvNode.Tests.Replica.Partitions;

public sealed class ReplicaStateTests
{
    private static readonly Key Key = Key.Of("k");

    private readonly ReplicaState _state = new(Version.None);

    [Fact]
    public void The_first_entry_of_a_key_is_journaled() =>
        Assert.Equal(WriteDecision.Journal, _state.Decide(Value(5), held: null));

    [Theory]
    [InlineData(4, WriteDecision.Superseded)]
    [InlineData(5, WriteDecision.AlreadyHeld)]
    [InlineData(6, WriteDecision.Journal)]
    public void An_entry_is_measured_against_the_held_one(int version, WriteDecision expected) =>
        Assert.Equal(expected, _state.Decide(Value(version), held: Value(5)));

    [Theory]
    [InlineData(4, WriteDecision.Superseded)]
    [InlineData(5, WriteDecision.AlreadyHeld)]
    [InlineData(6, WriteDecision.Wait)]
    [InlineData(7, WriteDecision.Wait)]
    [InlineData(8, WriteDecision.Journal)]
    public void An_entry_newer_than_the_held_one_is_compared_with_the_one_being_journaled(
        int version, WriteDecision expected)
    {
        _state.Begin(Value(7), isShown: false);

        Assert.Equal(expected, _state.Decide(Value(version), held: Value(5)));
    }

    [Fact]
    public void The_commit_of_an_older_entry_leaves_the_newer_one_in_flight()
    {
        var (older, newer) = (Value(6), Value(7));
        _state.Begin(older, isShown: false);
        _state.Begin(newer, isShown: false);
        _state.End(older);

        Assert.Equal(WriteDecision.Wait, _state.Decide(Value(7), held: older));
    }

    [Fact]
    public void An_entry_newer_than_all_others_needs_no_lookup()
    {
        var state = new ReplicaState(Value(5).Version);
        state.Begin(Value(7), isShown: false);

        Assert.False(state.IsNewest(Value(5)));
        Assert.False(state.IsNewest(Value(7)));
        Assert.True(state.IsNewest(Value(8)));
    }

    [Fact]
    public void A_version_that_was_replaced_before_anybody_read_it_was_not_shown()
    {
        Assert.Equal(WriteDecision.Superseded, _state.Decide(Value(5), held: Value(7)));
        Assert.False(_state.MayHaveShown(Value(5).Version, Value(7)));
    }

    [Fact]
    public void A_version_that_was_read_and_then_replaced_was_held()
    {
        _state.Show(Key, Value(5).Version);

        Assert.Equal(WriteDecision.AlreadyHeld, _state.Decide(Value(5), held: Value(7)));
        Assert.Equal(WriteDecision.Superseded, _state.Decide(Value(4), held: Value(7)));
        Assert.False(_state.MayHaveShown(Value(4).Version, Value(7)));
    }

    [Fact]
    public void What_was_held_before_the_start_counts_as_shown()
    {
        var state = new ReplicaState(Value(7).Version);

        Assert.Equal(WriteDecision.Superseded, state.Decide(Value(5), held: Value(7)));
        Assert.True(state.MayHaveShown(Value(5).Version, Value(7)));
        Assert.Equal(WriteDecision.Superseded, state.DecideReplace(Value(8), Value(7).Version, held: Value(7)));
    }

    [Fact]
    public void An_entry_that_nobody_has_seen_can_be_replaced_and_is_not_read_meanwhile()
    {
        var stamped = Value(9);
        Assert.Equal(WriteDecision.Journal, _state.DecideReplace(stamped, Value(5).Version, held: Value(5)));

        _state.BeginReplace(stamped);
        Assert.True(_state.IsBeingReplaced(Key));
        Assert.Equal(WriteDecision.Wait, _state.DecideReplace(stamped, Value(5).Version, held: Value(5)));
        _state.End(stamped);

        Assert.False(_state.IsBeingReplaced(Key));
        Assert.Equal(WriteDecision.AlreadyHeld, _state.DecideReplace(stamped, Value(5).Version, held: stamped));
        Assert.Equal(WriteDecision.Superseded, _state.Decide(Value(5), held: stamped));
        Assert.False(_state.MayHaveShown(Value(5).Version, stamped));
    }

    [Fact]
    public void An_entry_that_was_read_keeps_its_version()
    {
        _state.Show(Key, Value(5).Version);

        Assert.Equal(WriteDecision.Superseded, _state.DecideReplace(Value(9), Value(5).Version, held: Value(5)));
    }

    [Theory]
    [InlineData(4)]
    [InlineData(6)]
    public void Only_the_very_entry_that_is_held_can_be_replaced(int held) => Assert.Equal(
        WriteDecision.Superseded, _state.DecideReplace(Value(9), Value(5).Version, held: Value(held)));

    /// <summary>The same content under each version.</summary>
    private static Entry Value(int version) => Entry.Put(Key, Version.Of(version, 0, 0), new byte[] { 5 });
}
