using Google.Protobuf;

namespace Simulator;

/// <summary>
/// Reads the frames that Akka.Remote writes to its transport. The numbers are those of the fields in its
/// <c>WireFormats.proto</c> and <c>ContainerFormats.proto</c>.
/// </summary>
internal static class RemoteFrame
{
    /// <summary>The tag of <c>AkkaProtocolMessage.payload</c>; the other field is an instruction: a handshake, a
    /// heartbeat, an end.</summary>
    private const byte PayloadTag = (1 << 3) | 2;

    public static bool CarriesMessages(ByteString frame) => frame.Length > 0 && frame[0] == PayloadTag;

    /// <summary>Null for an acknowledgement alone.</summary>
    /// <param name="frame">One that <see cref="CarriesMessages"/>.</param>
    public static RemoteMessage? MessageIn(ByteString frame)
    {
        var envelope = Bytes(Bytes(frame, 1), 2);
        if (envelope.IsEmpty)
            return null;
        var (message, sender) = (Bytes(envelope, 2), Bytes(envelope, 4));
        return new RemoteMessage(
            Bytes(sender, 1).ToStringUtf8(), Number(message, 2), Bytes(message, 3).ToStringUtf8(), Bytes(message, 1));
    }

    private static ByteString Bytes(ByteString message, int field) =>
        Find(message, field) is { } found ? found.ReadBytes() : ByteString.Empty;

    private static int Number(ByteString message, int field) => Find(message, field)?.ReadInt32() ?? 0;

    /// <summary>Stands at the value of the field; null when there is none.</summary>
    private static CodedInputStream? Find(ByteString message, int field)
    {
        var input = message.CreateCodedInput();
        while (input.ReadTag() is var tag and not 0)
        {
            if (WireFormat.GetTagFieldNumber(tag) == field)
                return input;
            input.SkipLastField();
        }

        return null;
    }
}
