namespace KvMessages.Tests;

public sealed class HiddenKeysTests
{
    private static readonly Version View = new(0x01FF);
    private static readonly Key Highest = FolderRule.LastIn(Key.Of("\U0010FFFF"));

    [Fact]
    public void Hidden_keys_sort_behind_all_others_and_within_their_ranges()
    {
        Key[] ascending =
        [
            Highest, HiddenKeys.Images.Start, HiddenKeys.Image(View, Key.Of("\0")), HiddenKeys.Image(View, Key.Of("a")),
            HiddenKeys.Image(View, Highest), HiddenKeys.EndOfImages(View),
            HiddenKeys.Image(new Version(View.Value + 1), Key.Of("\0")), HiddenKeys.Images.End, HiddenKeys.Slots.Start,
            HiddenKeys.Slot(0), HiddenKeys.Slot(255), HiddenKeys.Slot(256), HiddenKeys.Slot(ushort.MaxValue),
            HiddenKeys.Slots.End, HiddenKeys.Views,
        ];

        Assert.Equal(ascending, ascending.Distinct().Order());
        Assert.Equal(Highest, Assert.Single(ascending, key => !key.IsHidden));
    }

    [Fact]
    public void A_hidden_key_tells_what_it_is_of()
    {
        var image = HiddenKeys.Image(View, Highest);
        var slot = HiddenKeys.Slot(0x0102);

        Assert.Equal((View, Highest), (HiddenKeys.ViewOf(image), HiddenKeys.SubjectOf(image)));
        Assert.Equal(0x0102, HiddenKeys.NumberOf(slot));
        Assert.True(HiddenKeys.IsSlot(slot));
        Assert.False(HiddenKeys.IsSlot(image) || HiddenKeys.IsSlot(HiddenKeys.Views));
    }

    [Fact]
    public void Messages_name_a_hidden_key_in_words()
    {
        Assert.Equal("(views)", HiddenKeys.Views.ToString());
        Assert.Equal("(slot 2 of node 1)", HiddenKeys.Slot(66).ToString());
        Assert.Equal("(image of ö in view 00000000000001ff)", HiddenKeys.Image(View, Key.Of("ö")).ToString());
        Assert.Equal("(hidden key fe69)", HiddenKeys.Images.Start.ToString());
    }

    [Fact]
    public void Of_a_peers_keys_only_a_hidden_one_may_be_longer_than_a_clients()
    {
        var longest = HiddenKeys.Image(View, Highest);
        byte[] tooLong = [.. longest.Utf8.Span, 0];

        Assert.Equal(longest, Valid.Key(longest.Utf8.Span));
        Assert.Throws<SerializationException>(() => Valid.Key(tooLong));
        Assert.Throws<SerializationException>(() => Valid.Key(new byte[Key.MaxBytes + 1]));
    }
}
