namespace KvMessages.Tests.Wire;

public sealed class EntryCodecTests
{
    private static readonly Key Key = Key.Of("key");
    private static readonly Version Version = new(0x0102030405060708);
    private static readonly Version Ballot = new(0x1112131415161718);
    private static readonly Intent Intent = new(Slot: 0x2122, Id: new Version(0x31), Age: new Version(0x41));

    [Fact]
    public void A_value_is_version_flags_value() => AssertForm("0102030405060708 00 CAFE",
        Entry.Put(Key, Version, new byte[] { 0xCA, 0xFE }));

    [Fact]
    public void An_empty_value_has_no_more_bytes() => AssertForm("0102030405060708 00",
        Entry.Put(Key, Version, ReadOnlyMemory<byte>.Empty));

    [Fact]
    public void An_expiry_stands_between_flags_and_value() => AssertForm("0102030405060708 02 0000018BCFE56800 CAFE",
        Entry.Put(Key, Version, new byte[] { 0xCA, 0xFE }, expiresAt: 1_700_000_000_000));

    [Fact]
    public void A_tombstone_is_version_and_flags() => AssertForm("0102030405060708 01", Entry.Tombstone(Key, Version));

    [Fact]
    public void A_lifted_value_has_its_tag_before_the_value() => AssertForm("1112131415161718 08 0102030405060708 CAFE",
        Entry.Put(Key, Version, new byte[] { 0xCA, 0xFE }).Lift(Ballot));

    [Fact]
    public void A_tag_stands_behind_the_expiry() =>
        AssertForm("1112131415161718 0A 0000018BCFE56800 0102030405060708 CAFE",
            Entry.Put(Key, Version, new byte[] { 0xCA, 0xFE }, expiresAt: 1_700_000_000_000).Lift(Ballot));

    [Fact]
    public void A_lifted_tombstone_has_a_tag() =>
        AssertForm("1112131415161718 09 0102030405060708", Entry.Tombstone(Key, Version).Lift(Ballot));

    [Fact]
    public void An_intent_stands_between_the_tag_and_the_value() =>
        AssertForm("1112131415161718 28 0102030405060708 2122 0000000000000031 0000000000000041 CAFE",
            Entry.Put(Key, Version, new byte[] { 0xCA, 0xFE }).WithIntent(Intent).Lift(Ballot));

    [Fact]
    public void A_tombstone_with_an_intent_is_stored_as_an_expired_value() =>
        AssertForm("0102030405060708 22 0000000000000000 2122 0000000000000031 0000000000000041",
            Entry.Tombstone(Key, Version).WithIntent(Intent));

    [Fact]
    public void A_promise_is_read_only_from_a_journal()
    {
        var stored = EntryCodec.ToBytes(Entry.Promise(Key, Ballot));

        Assert.Equal(Bytes("1112131415161718 11"), stored);
        Assert.Equal(Entry.Promise(Key, Ballot), EntryCodec.ReadJournaled(Key, stored));
        Assert.Throws<SerializationException>(() => EntryCodec.Read(Key, stored));
    }

    [Fact]
    public void An_entry_whose_tag_is_not_below_its_version_is_not_written() => Assert.Throws<SerializationException>(
        () => EntryCodec.ToBytes(Entry.Tombstone(Key, Version).Lift(Ballot).Restamp(Version)));

    [Fact]
    public void Every_entry_comes_out_as_it_went_in() =>
        Entries.Hold(Entries.One, entry => EntryCodec.Read(entry.Key, EntryCodec.ToBytes(entry)) == entry);

    [Fact]
    public void The_value_that_is_read_is_no_copy()
    {
        var stored = EntryCodec.ToBytes(Entry.Put(Key, Version, new byte[] { 1, 2, 3 }));
        Assert.True(stored.AsMemory(9).Span == EntryCodec.Read(Key, stored).Value.Span);
    }

    [Theory]
    [InlineData("", "a stored entry needs at least 9 bytes, not 0")]
    [InlineData("0102030405060708", "a stored entry needs at least 9 bytes, not 8")]
    [InlineData("0000000000000000 00", "an entry's version is 0, which is invalid")]
    [InlineData("0102030405060708 01 00", "a stored tombstone is followed by 1 bytes")]
    [InlineData("0102030405060708 02 00000000000000", "a stored entry's expiry has 7 of 8 bytes")]
    [InlineData("0102030405060708 03 0000000000000000", "unknown flags 0x03 in a stored entry")]
    [InlineData("0102030405060708 08 00000000000001", "a stored entry's tag has 7 of 8 bytes")]
    [InlineData("0102030405060708 0A 0000000000000001", "a stored entry's tag has 0 of 8 bytes")]
    [InlineData("0102030405060708 09 0000000000000001 00", "a stored tombstone is followed by 1 bytes")]
    [InlineData("0000000000000002 08 0000000000000000",
        "an entry's tag 0000000000000000 is not between 0 and its version 0000000000000002")]
    [InlineData("0000000000000002 08 0000000000000002",
        "an entry's tag 0000000000000002 is not between 0 and its version 0000000000000002")]
    [InlineData("0000000000000002 0D 0000000000000001", "unknown flags 0x0d in a stored entry")]
    [InlineData("0102030405060708 20 2122 0000000000000031", "a stored entry's intent has 10 of 18 bytes")]
    [InlineData("0102030405060708 21 2122 0000000000000031 0000000000000041", "unknown flags 0x21 in a stored entry")]
    [InlineData("0102030405060708 80", "unknown flags 0x80 in a stored entry")]
    public void Bytes_that_are_no_stored_form_are_refused(string hex, string error) =>
        Assert.Equal(error, Assert.Throws<SerializationException>(() => EntryCodec.Read(Key, Bytes(hex))).Message);

    [Fact]
    public void An_entry_without_version_is_not_written() =>
        Assert.Throws<SerializationException>(() => EntryCodec.ToBytes(Entry.Tombstone(Key, Version.None)));

    private static void AssertForm(string hex, Entry entry)
    {
        Assert.Equal(Bytes(hex), EntryCodec.ToBytes(entry));
        Assert.Equal(entry, EntryCodec.Read(Key, Bytes(hex)));
        Assert.Equal(entry.Tag, EntryCodec.Read(Key, Bytes(hex)).Tag);
        Assert.Equal(entry.Intent, EntryCodec.Read(Key, Bytes(hex)).Intent);
    }

    private static byte[] Bytes(string hex) => Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));
}
