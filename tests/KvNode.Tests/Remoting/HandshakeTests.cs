using Google.Protobuf;
using KvNode.Remoting.Sockets;

namespace KvNode.Tests.Remoting;

public sealed class HandshakeTests
{
    private const string Greeting = "1219080112150A130A026B7612016118072208616B6B612E746370";
    private const string Target = "C23E066B7640623A38";
    private const string TakesValueFrames = "C83E01";
    private const string UnknownField = "7801";

    [Fact]
    public void The_bytes_are_those_that_released_nodes_expect()
    {
        var frame = Handshake.From(new Address("tcp", "kv", "a", 7));

        Assert.Equal(Greeting, Convert.ToHexString(frame.Span));
        Assert.Equal(Greeting + Target, Convert.ToHexString(Handshake.WithTarget(frame, "kv@b:8").Span));
        Assert.Equal(Greeting + TakesValueFrames, Convert.ToHexString(Handshake.WithValueFrames(frame).Span));
    }

    [Theory]
    [InlineData(Greeting, false)]
    [InlineData(Greeting + TakesValueFrames, true)]
    public void An_answer_says_whether_its_sender_takes_value_frames(string frame, bool takesThem) =>
        Assert.Equal(takesThem, Parse(frame)!.TakesValueFrames);

    [Theory]
    [InlineData(Greeting, "")]
    [InlineData(Greeting + Target, "kv@b:8")]
    [InlineData(Greeting + UnknownField + Target, "kv@b:8")]
    public void A_handshake_names_its_sender_and_any_target(string frame, string target) =>
        Assert.Equal(new Handshake("kv", "a:7", target), Parse(frame));

    [Theory]
    [InlineData("")]
    [InlineData("12020803")] // A heartbeat.
    [InlineData("120712050A03120161")] // A sender without a port.
    [InlineData("12190801")] // Cut short.
    public void Another_frame_is_not_a_handshake(string frame) => Assert.Null(Parse(frame));

    private static Handshake? Parse(string hex) => Handshake.Parse(ByteString.CopyFrom(Convert.FromHexString(hex)));
}
