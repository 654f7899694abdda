using System.Buffers.Binary;
using Google.Protobuf;
using KvNode.Remoting.Tls;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// The first frame in each direction: Akka.Remote's ASSOCIATE (WireFormats.proto), which names its sender. Akka.NET
/// never compares that name with the one that it dialled, and keeps its classes for the frame internal.
/// </summary>
/// <param name="System">The sender's actor system.</param>
/// <param name="Node">The sender's <c>host:port</c>.</param>
/// <param name="Target">Whom the caller has dialled; empty in an answer, and from an earlier release.</param>
internal sealed record Handshake(string System, string Node, string Target)
{
    /// <summary>Our addition to the frame. Akka.NET skips fields that it does not know.</summary>
    private const int TargetField = 1000;

    private const int InstructionField = 2;
    private const int CommandField = 1, InfoField = 2;
    private const int OriginField = 1;
    private const int SystemField = 1, HostField = 2, PortField = 3, ProtocolField = 4;
    private const int Associate = 1;

    public string Host => Node[..Node.LastIndexOf(':')];

    public string Sender => $"{System}@{Node}";

    /// <summary>In the form of <see cref="Sender"/> and <see cref="Target"/>.</summary>
    public static string NameOf(Address address) =>
        $"{address.System}@{NodeAddress.Canonical($"{address.Host}:{address.Port}")}";

    /// <returns>Null when the frame is not a handshake.</returns>
    public static Handshake? Parse(ByteString frame)
    {
        try
        {
            var origin = BytesAt(BytesAt(BytesAt(frame, InstructionField), InfoField), OriginField);
            var host = BytesAt(origin, HostField).ToStringUtf8();
            var port = Seek(origin, PortField, WireFormat.WireType.Varint)?.ReadUInt32();
            return NodeAddress.Parse($"{host}:{port}") is { } node
                ? new(BytesAt(origin, SystemField).ToStringUtf8(), node, BytesAt(frame, TargetField).ToStringUtf8())
                : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }

    /// <summary>A handshake that only names its sender, for a connection that ends afterwards.</summary>
    public static ByteString From(Address sender)
    {
        byte[] origin =
        [
            .. Field(SystemField, sender.System), .. Field(HostField, sender.Host!),
            .. Field(PortField, sender.Port!.Value), .. Field(ProtocolField, $"akka.{sender.Protocol}"),
        ];
        byte[] instruction = [.. Field(CommandField, Associate), .. Field(InfoField, Field(OriginField, origin))];
        return ByteString.CopyFrom(Field(InstructionField, instruction));
    }

    public static ByteString WithTarget(ByteString frame, string target) =>
        ByteString.CopyFrom([.. frame.Span, .. Field(TargetField, target)]);

    /// <summary>Reads one frame and not a byte more.</summary>
    /// <exception cref="IOException">The connection has ended, or speaks another protocol.</exception>
    public static async Task<ByteString> ReadAsync(Stream stream, CancellationToken cancellation)
    {
        var prefix = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(prefix, cancellation);
        var length = BinaryPrimitives.ReadInt32LittleEndian(prefix);
        if (length is < 0 or > FrameSize.Overhead)
            throw TlsMismatchException.Of(length) ?? new IOException("the port speaks another protocol");
        var frame = new byte[length];
        await stream.ReadExactlyAsync(frame, cancellation);
        return ByteString.CopyFrom(frame);
    }

    public static ValueTask WriteAsync(Stream stream, ByteString frame, CancellationToken cancellation)
    {
        var bytes = new byte[sizeof(int) + frame.Length];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, frame.Length);
        frame.CopyTo(bytes, sizeof(int));
        return stream.WriteAsync(bytes, cancellation);
    }

    private static ByteString BytesAt(ByteString message, int field) =>
        Seek(message, field, WireFormat.WireType.LengthDelimited)?.ReadBytes() ?? ByteString.Empty;

    private static CodedInputStream? Seek(ByteString message, int field, WireFormat.WireType type)
    {
        var input = message.CreateCodedInput();
        for (var tag = input.ReadTag(); tag != 0; tag = input.ReadTag())
        {
            if (tag == WireFormat.MakeTag(field, type))
                return input;
            input.SkipLastField();
        }

        return null;
    }

    private static byte[] Field(int field, int value) =>
        Field(field, WireFormat.WireType.Varint, output => output.WriteInt32(value));

    private static byte[] Field(int field, string value) =>
        Field(field, WireFormat.WireType.LengthDelimited, output => output.WriteString(value));

    private static byte[] Field(int field, byte[] value) =>
        Field(field, WireFormat.WireType.LengthDelimited, output => output.WriteBytes(ByteString.CopyFrom(value)));

    private static byte[] Field(int field, WireFormat.WireType type, Action<CodedOutputStream> writeValue)
    {
        using var bytes = new MemoryStream();
        using var output = new CodedOutputStream(bytes, bufferSize: 256);
        output.WriteTag(field, type);
        writeValue(output);
        output.Flush();
        return bytes.ToArray();
    }
}
