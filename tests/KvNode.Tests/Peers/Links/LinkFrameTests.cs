using Akka.TestKit;
using KvMessages;
using KvMessages.Peer;
using KvMessages.Wire;
using KvNode.Peers.Links;

namespace KvNode.Tests.Peers.Links;

/// <summary>A link whose connection takes value frames.</summary>
public sealed class LinkFrameTests : ActorTest
{
    private const int MaxParcel = 200_000;
    private const uint Run = 7;
    private const uint OtherRun = 9;

    private static readonly ReadReplica Read = new(Key.Of("key"));

    private readonly TestProbe _other;
    private readonly TestProbe _replica;
    private readonly FakeRemoting _remoting;
    private readonly MemoryBudget _memory = new(800_000);
    private readonly IActorRef _link;

    public LinkFrameTests()
    {
        (_other, _replica) = (CreateTestProbe(), CreateTestProbe());
        _remoting = new FakeRemoting(_ => _other)
        {
            Run = Run,
            MaxFrame = MaxParcel + LinkOutbox.Overhead,
            TakesFrames = true,
        };
        var session = new LinkSession(maxOnTheWay: 100_000);
        _link = Sys.ActorOf(Props.Create(
            () => new PeerLink(_remoting, "b:1", session, new OneByOne(_replica), _memory, new NoParcelClock())));
    }

    [Fact]
    public void A_large_value_goes_uncopied_in_a_frame_and_a_parcel_then_reports_its_bytes()
    {
        var write = WriteOf(ValueFrame.MinValueSize);

        _link.Tell(write);

        var frame = _other.ExpectMsg<ValueFrame>();
        Assert.True(frame.Value.Span == write.Entry.Value.Span, "the value was copied");
        Assert.Equal(write, ValueFrame.Join(MessageOf(frame.Parcel), frame.Value));
        var report = new ParcelReader(_other.ExpectMsg<Parcel>(), TimeSpan.Zero);
        Assert.Equal((ulong)frame.Size, report.Sent);
        Assert.False(report.Next());
    }

    [Theory]
    [InlineData(ValueFrame.MinValueSize - 1, true)]
    [InlineData(ValueFrame.MinValueSize, false)]
    public void Otherwise_the_parcel_has_the_whole_message(int size, bool takesFrames)
    {
        _remoting.TakesFrames = takesFrames;

        _link.Tell(WriteOf(size));

        Assert.Equal(WriteOf(size), MessageOf(_other.ExpectMsg<Parcel>()));
    }

    [Fact]
    public void A_value_that_is_too_large_for_the_peer_fails_at_once()
    {
        _link.Tell(WriteOf(MaxParcel));

        Assert.Contains("maximum-frame-size", ExpectMsg<ReplicaFailed>().Reason);
    }

    [Fact]
    public void Large_answers_cross_as_frames_in_both_directions()
    {
        var held = new Held(WriteOf(50_000).Entry);
        _link.Tell(Read);
        _other.ExpectMsg<Parcel>();

        _link.Tell(FrameOf(1, held));
        _link.Tell(ParcelOf(5, Read));

        ExpectMsg(held);
        _replica.ExpectMsg(Read);
        _replica.Reply(held);
        var frame = _other.ExpectMsg<ValueFrame>();
        Assert.Equal(OtherRun, new ParcelReader(frame.Parcel, TimeSpan.Zero).AskedBy);
        Assert.Equal(held, ValueFrame.Join(MessageOf(frame.Parcel), frame.Value));
    }

    [Fact]
    public void Frames_from_the_peer_are_charged_until_answered_and_refused_beyond_the_budget()
    {
        _link.Tell(FrameOf(1, WriteOf(400_000)));
        _link.Tell(FrameOf(2, WriteOf(400_000)));
        Assert.Equal(LinkMemory.Refused, MessageOf(_other.ExpectMsg<Parcel>()));
        Assert.Equal(400_000, _memory.Used);

        _replica.Reply(new Journaled(_replica.ExpectMsg(WriteOf(400_000)).Entry.Version));

        Assert.IsType<Journaled>(MessageOf(_other.ExpectMsg<Parcel>()));
        Assert.Equal(0, _memory.Used);
    }

    [Fact]
    public void A_peer_that_acknowledges_nothing_gets_a_bounded_number_of_frames()
    {
        for (var i = 0; i < 3; i++)
        {
            _link.Tell(WriteOf(190_000));
            _other.ExpectMsg<ValueFrame>();
            _other.ExpectMsg<Parcel>();
        }

        _link.Tell(WriteOf(190_000));

        ExpectMsg(LinkMemory.Refused);
    }

    [Fact]
    public void A_frame_leaves_the_totals_of_the_last_parcel_in_force()
    {
        _link.Tell(new ParcelWriter(OtherRun).Take(Run, sent: 1_000));
        _link.Tell(FrameOf(1, WriteOf(50_000)));

        _replica.Reply(new Journaled(_replica.ExpectMsg<WriteReplica>().Entry.Version));

        Assert.Equal(1_000ul, new ParcelReader(_other.ExpectMsg<Parcel>(), TimeSpan.Zero).Taken);
    }

    [Fact]
    public void A_frame_whose_message_cannot_take_its_value_fails_only_that_request()
    {
        _link.Tell(new ValueFrame(ParcelOf(1, Read), new byte[ValueFrame.MinValueSize]));
        _link.Tell(FrameOf(2, WriteOf(50_000)));

        Assert.IsType<ReplicaFailed>(MessageOf(_other.ExpectMsg<Parcel>()));
        _replica.ExpectMsg(WriteOf(50_000));
    }

    private static WriteReplica WriteOf(int size) => new(Entry.Put(Read.Key, Version.Of(1, 0, 0), new byte[size]));

    private static Parcel ParcelOf(uint number, object message)
    {
        var writer = new ParcelWriter(OtherRun);
        Assert.True(writer.TryAdd(number, message, TimeSpan.Zero, int.MaxValue));
        return writer.Take(askedBy: Run);
    }

    private static ValueFrame FrameOf(uint number, object message)
    {
        var (rest, value) = Assert.NotNull(ValueFrame.Split(message));
        return new ValueFrame(ParcelOf(number, rest), value);
    }

    private static object MessageOf(Parcel parcel)
    {
        var reader = new ParcelReader(parcel, TimeSpan.Zero);
        Assert.True(reader.Next());
        return reader.Message();
    }
}
