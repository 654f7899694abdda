using static KvMessages.Tests.Entries;

namespace KvMessages.Tests;

public sealed class IntentTests
{
    private static readonly Intent TheIntent = new(Slot: 65, Id: new Version(7), Age: new Version(6));
    private static readonly Entry Value = Entry.Put(TheKey, new Version(1), new byte[] { 1 }, expiresAt: 5);
    private static readonly Entry Deleted = Entry.Tombstone(TheKey, new Version(1));

    [Fact]
    public void An_intent_changes_neither_the_version_nor_what_clients_see() => Hold(One, entry =>
        entry.WithIntent(TheIntent) is var locked && locked.Intent == TheIntent && locked.Version == entry.Version
        && locked.IsLiveAt(0) == entry.IsLiveAt(0) && locked.Value.Span.SequenceEqual(entry.Value.Span));

    [Fact]
    public void A_tombstone_with_an_intent_is_an_empty_value_that_expired_at_time_0()
    {
        var locked = Deleted.WithIntent(TheIntent);

        Assert.False(locked.IsTombstone);
        Assert.Equal(0, locked.ExpiresAt);
        Assert.True(locked.Value.IsEmpty);
    }

    [Fact]
    public void Removing_the_intent_gives_back_the_value_or_the_tombstone_with_its_tag()
    {
        Entry[] entries = [Value, Deleted, Value.Lift(new Version(2)), Deleted.Lift(new Version(2))];

        Assert.All(entries, entry =>
            Assert.Equal(EntryCodec.ToBytes(entry), EntryCodec.ToBytes(entry.WithIntent(TheIntent).WithoutIntent())));
        Assert.All(entries, entry => Assert.Same(entry, entry.WithoutIntent()));
    }

    [Fact]
    public void Lifting_and_leaving_out_the_value_keep_the_intent_and_the_tag()
    {
        var listed = Value.WithIntent(TheIntent).Lift(new Version(2)).WithoutValue();

        Assert.Equal((TheIntent, Value.Tag, Value.ExpiresAt), (listed.Intent, listed.Tag, listed.ExpiresAt));
        Assert.True(listed.Value.IsEmpty);
    }

    [Fact]
    public void Every_entry_with_an_intent_comes_out_of_its_stored_form_as_it_went_in() => Hold(One, entry =>
        EntryCodec.Read(TheKey, EntryCodec.ToBytes(entry.WithIntent(TheIntent))) is var read
        && read == entry.WithIntent(TheIntent) && read.Intent == TheIntent);
}
