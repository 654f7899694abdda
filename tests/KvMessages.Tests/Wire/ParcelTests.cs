using KvMessages.Peer;

namespace KvMessages.Tests.Wire;

public sealed class ParcelTests
{
    private static readonly List<object> Messages =
        [.. Samples.All.Values.Where(message => message is ReplicaRequest or ReplicaReply)];

    [Fact]
    public void Requests_and_replies_arrive_in_order_with_their_numbers()
    {
        var reader = new ParcelReader(Full(), now: TimeSpan.Zero);

        Assert.Equal((7u, 9u, 1_000ul, 500ul), (reader.Run, reader.AskedBy, reader.Sent, reader.Taken));
        for (var number = 0; number < Messages.Count; number++)
        {
            Assert.True(reader.Next());
            Assert.Equal((uint)number, reader.Number);
            Assert.Equal(Messages[number] is ReplicaRequest, reader.IsQuestion);
            MessageAssert.Same(Messages[number], reader.Message());
        }

        Assert.False(reader.Next());
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(null, 1)]
    [InlineData(1_800_000_000_000, 0)]
    [InlineData(1_800_000_000_000, 1)]
    public void Ring_time_is_known_before_the_first_message(long? time, int messages)
    {
        var writer = new ParcelWriter(run: 7);
        Assert.True(messages == 0 || writer.TryAdd(1, new ReplicaFailed("first"), TimeSpan.Zero, limit: 100));
        ToldTime? told = time is null ? null : new(Ring: 5, time.Value);

        var reader = new ParcelReader(writer.Take(askedBy: 9, sent: 0, taken: 0, told), now: TimeSpan.Zero);

        Assert.Equal(told, reader.RingTime);
        Assert.Equal((messages == 1, false), (reader.Next(), reader.Next()));
    }

    [Fact]
    public void A_message_that_does_not_fit_leaves_the_parcel_unchanged()
    {
        var writer = new ParcelWriter(run: 7);
        Assert.True(writer.TryAdd(1, new ReplicaFailed("first"), TimeSpan.Zero, limit: 100));
        var size = writer.Size;

        Assert.False(writer.TryAdd(2, new ReplicaFailed(new string('x', 100)), TimeSpan.Zero, limit: 100));

        Assert.Equal(size, writer.Size);
        var reader = new ParcelReader(writer.Take(askedBy: 9), now: TimeSpan.Zero);
        Assert.True(reader.Next());
        Assert.Equal(new ReplicaFailed("first"), reader.Message());
        Assert.False(reader.Next());
        Assert.True(writer.IsEmpty);
    }

    [Fact]
    public void A_finished_parcel_stays_unchanged_while_the_next_is_filled()
    {
        var writer = new ParcelWriter(run: 7);
        var taken = new[] { 'a', 'b', 'c' }.Select(letter =>
        {
            writer.TryAdd(letter, new ReplicaFailed(new string(letter, 100_000)), TimeSpan.Zero, limit: 200_000);
            return writer.Take(askedBy: 9);
        }).ToList();

        Assert.Equal(
            [new ReplicaFailed(new string('a', 100_000)), new ReplicaFailed(new string('b', 100_000))],
            taken.Take(2).Select(parcel =>
            {
                var reader = new ParcelReader(parcel, now: TimeSpan.Zero);
                Assert.True(reader.Next());
                return reader.Message();
            }));
    }

    [Fact]
    public void Damaged_bytes_are_refused_and_nothing_worse()
    {
        var random = new Random(5);
        var valid = Full().Bytes.ToArray();
        var (read, refused) = (0, 0);
        for (var i = 0; i < 2_000; i++)
        {
            var bytes = valid[..random.Next(valid.Length + 1)];
            for (var change = random.Next(4); change > 0 && bytes.Length > 0; change--)
                bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            try
            {
                for (var reader = new ParcelReader(new Parcel(bytes), TimeSpan.Zero); reader.Next(); read++)
                    reader.Message();
            }
            catch (SerializationException)
            {
                refused++;
            }
        }

        Assert.True(read > 1_000 && refused > 1_000, $"one-sided: {read} read, {refused} refused");
    }

    [Fact]
    public void Fields_that_are_0_or_empty_are_written_too()
    {
        var writer = new ParcelWriter(run: 0);
        writer.TryAdd(0, new Held(null), TimeSpan.Zero, limit: 100);

        Assert.Equal(
            "0D00000000" + "1500000000" + "190000000000000000" + "210000000000000000" + "2A0A0D000000001A01482200",
            Convert.ToHexString(writer.Take(askedBy: 0).Bytes.Span));
    }

    private static Parcel Full()
    {
        var writer = new ParcelWriter(run: 7);
        for (var number = 0; number < Messages.Count; number++)
            Assert.True(writer.TryAdd((uint)number, Messages[number], now: TimeSpan.Zero, limit: int.MaxValue));
        return writer.Take(askedBy: 9, sent: 1_000, taken: 500);
    }
}
