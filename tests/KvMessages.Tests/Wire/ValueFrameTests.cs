namespace KvMessages.Tests.Wire;

public sealed class ValueFrameTests
{
    private static readonly byte[] Large = [.. Enumerable.Range(0, ValueFrame.MinValueSize).Select(i => (byte)i)];
    private static readonly Entry Plain = Entry.Put(Entries.TheKey, new Version(5), Large);

    [Fact]
    public void A_message_that_is_split_sent_and_joined_is_the_same()
    {
        var intent = new Intent(1, new Version(4), new Version(3));
        Entry[] entries =
        [
            Plain,
            Entry.Put(Entries.TheKey, new Version(5), Large, expiresAt: 99).Lift(new Version(8)),
            // Without its value, this one looks like the intent of a key that has no value.
            Entry.Put(Entries.TheKey, new Version(5), Large, expiresAt: 0).WithIntent(intent).Lift(new Version(8)),
        ];

        foreach (var message in entries.SelectMany(MessagesWith))
        {
            var (rest, value) = Assert.NotNull(ValueFrame.Split(message));
            var bytes = MessageFormat.Write(rest);

            Assert.InRange(bytes.Length, 1, 200);
            Assert.True(value.Span == Large, "the value was copied");
            var joined = ValueFrame.Join(MessageFormat.Read(bytes, MessageFormat.ManifestOf(rest)), value);
            Assert.Equal(MessageFormat.Write(message), MessageFormat.Write(joined));
        }
    }

    [Fact]
    public void A_message_without_a_large_value_is_not_split()
    {
        var smaller = Entry.Put(Entries.TheKey, new Version(5), Large.AsMemory(1));

        Assert.All(MessagesWith(smaller), message => Assert.Null(ValueFrame.Split(message)));
        Assert.Null(ValueFrame.Split(new Held(null)));
        Assert.Null(ValueFrame.Split(new ReadReplica(Entries.TheKey)));
    }

    [Fact]
    public void A_value_joins_only_an_empty_value()
    {
        object[] others = [new Held(null), new WriteReplica(Plain.Expire()), new WriteReplica(Plain)];

        Assert.All(others, message => Assert.Throws<SerializationException>(() => ValueFrame.Join(message, Large)));
    }

    private static object[] MessagesWith(Entry entry) =>
    [
        new WriteReplica(entry, IsWriteBack: true) { Ring = 3, RingId = 4, MustHold = true },
        new ReplaceReplica(entry, new Version(2)) { Ring = 3 },
        new KvMessages.Repair.RepairReplica(entry, new Version(2)) { MayBeStale = true },
        new Held(entry),
        new Promised(entry, [new Version(2)], MayHaveForgotten: true),
    ];
}
