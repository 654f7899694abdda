using System.Buffers;
using System.Buffers.Binary;

namespace KvBench.Clients;

/// <summary>The streams and flow control of a client's HTTP/2 connection (RFC 9113), without I/O.</summary>
internal sealed class Http2Session
{
    private const int DefaultWindow = 65_535;
    private const int ReceiveWindow = 1 << 30;
    private const byte InitialWindowSetting = 4;
    private const int SettingLength = 6;

    private readonly CallHeaders _callHeaders;
    private readonly ReplyHeaders _replyHeaders = new();
    private readonly Dictionary<int, GrpcCall> _calls = [];

    /// <summary>The calls with unsent data, oldest first.</summary>
    private readonly List<GrpcCall> _sending = [];

    private ArrayBufferWriter<byte> _output = new();
    private ArrayBufferWriter<byte> _taken = new();
    private int _lastStream = -1;
    private string? _failure;

    // Flow control, in bytes: what the server allows us to send, and what we have received since we last allowed more.
    private int _initialStreamWindow = DefaultWindow;
    private int _connectionWindow = DefaultWindow;
    private int _received;

    public Http2Session(string authority, TimeSpan? deadline)
    {
        _callHeaders = new CallHeaders(authority, deadline);
        _output.Write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8);
        Queue(new Frame(FrameType.Settings, 0, 0, [0, InitialWindowSetting, .. BigEndian(ReceiveWindow)]));
        Queue(new Frame(FrameType.WindowUpdate, 0, 0, BigEndian(ReceiveWindow)));
    }

    public void Open(GrpcCall call, string path)
    {
        if (_failure is not null)
        {
            call.End(_failure);
            return;
        }

        _lastStream += 2;
        (call.Stream, call.Window, _calls[_lastStream]) = (_lastStream, _initialStreamWindow, call);
        _sending.Add(call);
        Queue(new Frame(FrameType.Headers, Frame.EndHeaders, call.Stream, _callHeaders.For(path)));
        QueueData();
    }

    /// <exception cref="IOException">The connection is of no further use.</exception>
    public void Receive(Frame frame)
    {
        if (frame.Stream == 0)
            OnConnection(frame);
        else if (_calls.TryGetValue(frame.Stream, out var call))
            OnStream(call, frame);
    }

    /// <summary>What is to be sent now; valid until this is called again.</summary>
    public ReadOnlyMemory<byte> TakeOutput()
    {
        QueueData();
        (_taken, _output) = (_output, _taken);
        _output.ResetWrittenCount();
        return _taken.WrittenMemory;
    }

    /// <summary>Fails the open calls, and all later ones.</summary>
    public void Fail(string reason)
    {
        _failure ??= reason;
        while (_calls.Count > 0)
            Close(_calls.Values.First(), _failure);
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

    private void OnStream(GrpcCall call, Frame frame)
    {
        switch (frame.Type)
        {
            case FrameType.WindowUpdate:
                call.Window += Frame.Read31Bits(frame.Payload);
                return;
            case FrameType.ResetStream:
                Close(call, $"the call was reset with HTTP/2 error {Frame.Read31Bits(frame.Payload)}");
                return;
            case FrameType.Data when (frame.Flags & ~Frame.EndStream) == 0:
                call.Take(frame.Payload);
                AllowMore(frame.Payload.Length);
                break;
            case FrameType.Headers when (frame.Flags & ~Frame.EndStream) == Frame.EndHeaders:
                _replyHeaders.Read(frame.Payload, call);
                break;
            default:
                throw new IOException($"the benchmark cannot read a frame {frame.Type} with flags {frame.Flags}");
        }

        if (frame.Has(Frame.EndStream))
            Close(call, failure: null);
    }

    private void Close(GrpcCall call, string? failure)
    {
        _calls.Remove(call.Stream);
        _sending.Remove(call);
        call.End(failure);
    }

    private void ApplySettings(ReadOnlySpan<byte> settings)
    {
        for (; !settings.IsEmpty; settings = settings[SettingLength..])
        {
            if (BinaryPrimitives.ReadUInt16BigEndian(settings) != InitialWindowSetting)
                continue;
            var window = Frame.Read31Bits(settings[2..]);
            foreach (var call in _sending)
                call.Window += window - _initialStreamWindow;
            _initialStreamWindow = window;
        }
    }

    private void AllowMore(int received)
    {
        _received += received;
        if (_received < ReceiveWindow / 2)
            return;
        Queue(new Frame(FrameType.WindowUpdate, 0, 0, BigEndian(_received)));
        _received = 0;
    }

    private void Queue(Frame frame) => frame.WriteTo(_output);

    private void QueueData()
    {
        if (_connectionWindow == 0)
            return;
        foreach (var call in _sending)
        {
            while (!call.Unsent.IsEmpty && Math.Min(call.Window, _connectionWindow) is > 0 and var allowed)
            {
                var length = Math.Min(call.Unsent.Length, Math.Min(allowed, Frame.MaxPayload));
                var flags = length == call.Unsent.Length ? Frame.EndStream : 0;
                Queue(new Frame(FrameType.Data, flags, call.Stream, call.Unsent.Span[..length]));
                call.Unsent = call.Unsent[length..];
                call.Window -= length;
                _connectionWindow -= length;
            }
        }

        _sending.RemoveAll(call => call.Unsent.IsEmpty);
    }
}
