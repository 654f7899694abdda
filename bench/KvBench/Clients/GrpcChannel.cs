using System.Buffers;
using System.Buffers.Binary;
using Google.Protobuf;

namespace KvBench.Clients;

/// <summary>
/// Unary gRPC calls, one at a time, over HTTP/2 without TLS (RFC 9113). It has no thread and no task of its own, so
/// that a call costs the load generator about as much as a request of HTTP/1.1.
/// </summary>
internal sealed class GrpcChannel
{
    /// <summary>A message follows a byte that says whether it is compressed, and four with its length.</summary>
    private const int MessagePrefix = 5;

    private const int DefaultWindow = 65_535;
    private const int ReceiveWindow = 1 << 30;
    private const byte InitialWindowSetting = 4;
    private const int SettingLength = 6;

    private readonly Wire _wire;
    private readonly CallHeaders _callHeaders;
    private readonly ReplyHeaders _replyHeaders = new();
    private readonly ArrayBufferWriter<byte> _output = new();
    private readonly ArrayBufferWriter<byte> _message = new();
    private readonly ArrayBufferWriter<byte> _reply = new();

    private ReadOnlyMemory<byte> _unsent;
    private int _stream = -1;
    private bool _isOpen;

    // Flow control, in bytes: what the server allows us to send, and what we have received since we last allowed more.
    private int _initialStreamWindow = DefaultWindow;
    private int _streamWindow;
    private int _connectionWindow = DefaultWindow;
    private int _received;

    public GrpcChannel(Wire wire, string authority)
    {
        _wire = wire;
        _callHeaders = new CallHeaders(authority);
        _output.Write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8);
        Queue(new Frame(FrameType.Settings, 0, 0, [0, InitialWindowSetting, .. BigEndian(ReceiveWindow)]));
        Queue(new Frame(FrameType.WindowUpdate, 0, 0, BigEndian(ReceiveWindow)));
    }

    /// <summary>The message that answered the last call, if that has succeeded.</summary>
    public ReadOnlySpan<byte> Reply => _reply.WrittenSpan[MessagePrefix..];

    /// <summary>Sends as much as the server allows; <see cref="Receive"/> sends the rest.</summary>
    public void Call(string path, IMessage message)
    {
        var length = message.CalculateSize();
        _message.ResetWrittenCount();
        var bytes = _message.GetMemory(MessagePrefix + length)[..(MessagePrefix + length)];
        bytes.Span[0] = 0;
        BinaryPrimitives.WriteInt32BigEndian(bytes.Span[1..], length);
        message.WriteTo(bytes.Span[MessagePrefix..]);

        (_unsent, _stream, _streamWindow, _isOpen) = (bytes, _stream + 2, _initialStreamWindow, true);
        _reply.ResetWrittenCount();
        _replyHeaders.BeginReply();
        Queue(new Frame(FrameType.Headers, Frame.EndHeaders, _stream, _callHeaders.For(path)));
        Flush();
    }

    /// <inheritdoc cref="StoreClient.Receive"/>
    public Answer? Receive()
    {
        _wire.Read();
        Answer? answer = null;
        while (Frame.TryRead(_wire.Unread, out var frame))
        {
            if (frame.Stream == 0)
                OnConnection(frame);
            else if (frame.Stream == _stream && _isOpen)
                answer = OnStream(frame);
            _wire.Consume(frame.Length);
        }

        // What a finished call leaves to acknowledge travels with the next one.
        if (answer is null)
            Flush();
        return answer;
    }

    private static byte[] BigEndian(int number)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        return bytes;
    }

    private void OnConnection(Frame frame)
    {
        switch (frame.Type)
        {
            case FrameType.Settings when !frame.Has(Frame.Ack):
                ApplySettings(frame.Payload);
                Queue(new Frame(FrameType.Settings, Frame.Ack, 0, []));
                break;
            case FrameType.Ping when !frame.Has(Frame.Ack):
                Queue(new Frame(FrameType.Ping, Frame.Ack, 0, frame.Payload));
                break;
            case FrameType.WindowUpdate:
                _connectionWindow += Frame.Read31Bits(frame.Payload);
                break;
            case FrameType.GoAway:
                throw new IOException(
                    $"the server has ended the connection with HTTP/2 error {Frame.Read31Bits(frame.Payload[4..])}");
        }
    }

    private Answer? OnStream(Frame frame)
    {
        switch (frame.Type)
        {
            case FrameType.WindowUpdate:
                _streamWindow += Frame.Read31Bits(frame.Payload);
                return null;
            case FrameType.ResetStream:
                return Close($"the call was reset with HTTP/2 error {Frame.Read31Bits(frame.Payload)}");
            case FrameType.Data when (frame.Flags & ~Frame.EndStream) == 0:
                TakeData(frame.Payload);
                break;
            case FrameType.Headers when (frame.Flags & ~Frame.EndStream) == Frame.EndHeaders:
                _replyHeaders.Read(frame.Payload);
                break;
            default:
                throw new IOException($"the benchmark cannot read a frame {frame.Type} with flags {frame.Flags}");
        }

        return frame.Has(Frame.EndStream) ? Close(FailureOfReply()) : null;
    }

    private string? FailureOfReply()
    {
        if (!_replyHeaders.IsHttpOk)
            return "the HTTP status is not 200";
        if (_replyHeaders.GrpcStatus != "0")
            return $"grpc-status {_replyHeaders.GrpcStatus ?? "is missing"}";
        var reply = _reply.WrittenSpan;
        return reply is [0, _, _, _, _, ..] && Frame.Read31Bits(reply[1..]) == reply.Length - MessagePrefix
            ? null
            : "the reply is not one uncompressed message";
    }

    private Answer Close(string? failure)
    {
        (_isOpen, _unsent) = (false, default);
        return failure is null ? Answer.Success : new Answer(failure);
    }

    private void ApplySettings(ReadOnlySpan<byte> settings)
    {
        for (; !settings.IsEmpty; settings = settings[SettingLength..])
        {
            if (BinaryPrimitives.ReadUInt16BigEndian(settings) != InitialWindowSetting)
                continue;
            var window = Frame.Read31Bits(settings[2..]);
            _streamWindow += window - _initialStreamWindow;
            _initialStreamWindow = window;
        }
    }

    private void TakeData(ReadOnlySpan<byte> data)
    {
        _reply.Write(data);
        _received += data.Length;
        if (_received < ReceiveWindow / 2)
            return;
        Queue(new Frame(FrameType.WindowUpdate, 0, 0, BigEndian(_received)));
        _received = 0;
    }

    private void Queue(Frame frame) => frame.WriteTo(_output);

    private void Flush()
    {
        while (!_unsent.IsEmpty && Math.Min(_streamWindow, _connectionWindow) is > 0 and var allowed)
        {
            var length = Math.Min(_unsent.Length, Math.Min(allowed, Frame.MaxPayload));
            var flags = length == _unsent.Length ? Frame.EndStream : 0;
            Queue(new Frame(FrameType.Data, flags, _stream, _unsent.Span[..length]));
            _unsent = _unsent[length..];
            _streamWindow -= length;
            _connectionWindow -= length;
        }

        _wire.Write(_output.WrittenSpan);
        _output.ResetWrittenCount();
    }
}
