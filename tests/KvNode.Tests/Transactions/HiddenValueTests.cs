using KvMessages;
using KvMessages.Wire;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>The values of slots and of the list of views. Data folders hold them, so their bytes stay.</summary>
public sealed class HiddenValueTests
{
    private static readonly Version Id = new(0x0102030405060708);

    [Fact]
    public void A_commit_comes_out_of_its_slot_as_it_went_in()
    {
        Entry[] entries =
        [
            Entry.Put(Key.Of("é"), new Version(5), new byte[] { 1, 2 }, expiresAt: 99),
            Entry.Put(Key.Of(new string('k', Key.MaxBytes)), new Version(6), default),
            Entry.Tombstone(Key.Of("gone"), new Version(7)),
        ];

        var read = Commit.In(Holding(new Commit(Id, entries.ToDictionary(entry => entry.Key)).ToBytes()))!;

        Assert.Equal(Id, read.Id);
        Assert.Equal(entries, read.Entries.Values);
    }

    [Fact]
    public void A_commit_is_its_id_and_then_each_key_and_entry_behind_its_length()
    {
        var entry = Entry.Tombstone(Key.Of("k"), new Version(5));
        var stored = EntryCodec.ToBytes(entry);

        var bytes = new Commit(Id, new Dictionary<Key, Entry> { [entry.Key] = entry }).ToBytes();

        Assert.Equal(
            $"0102030405060708000000016B{stored.Length:X8}{Convert.ToHexString(stored)}", Convert.ToHexString(bytes));
    }

    [Fact]
    public void A_slot_that_is_open_or_unused_has_no_commit()
    {
        Assert.Null(Commit.In(null));
        Assert.Null(Commit.In(Holding([])));
    }

    [Fact]
    public void Each_view_is_its_id_its_expiry_and_its_prefix_behind_its_length()
    {
        View[] open = [new(Id, 0x0A0B, KeyPrefix.Of("é/")), new(new Version(9), 1, KeyPrefix.Empty)];

        var bytes = ViewList.ToBytes(open);

        Assert.Equal(
            "01020304050607080000000000000A0B00000003C3A92F" + "0000000000000009000000000000000100000000",
            Convert.ToHexString(bytes));
        Assert.Equal(open, ViewList.In(Holding(bytes)).Open);
    }

    [Fact]
    public void The_vetoes_of_a_view_precede_it_in_the_shape_of_an_expired_view()
    {
        View[] open = [new(Id, 1, KeyPrefix.Empty) { Vetoes = 0xABCD }, new(new Version(9), 2, KeyPrefix.Empty)];

        var bytes = ViewList.ToBytes(open);

        Assert.Equal(
            "000000000000ABCD000000000000000000000000" + "0102030405060708000000000000000100000000"
            + "0000000000000009000000000000000200000000",
            Convert.ToHexString(bytes));
        Assert.Equal(open, ViewList.In(Holding(bytes)).Open);
    }

    [Fact]
    public void An_emptied_list_and_a_missing_one_have_no_views()
    {
        var emptied = ViewList.In(Holding([]).Lift(new Version(2)));

        Assert.Empty(emptied.Open);
        Assert.Empty(ViewList.In(null).Open);
    }

    private static Entry Holding(byte[] value) => Entry.Put(HiddenKeys.Views, new Version(1), value);
}
