using System.Buffers;
using System.Buffers.Binary;
using Google.Protobuf;

namespace KvBench.Clients;

/// <summary>The state of a caller's unary call. Its next call uses the same buffers.</summary>
internal sealed class GrpcCall
{
    /// <summary>A message follows a byte that says whether it is compressed, and four with its length.</summary>
    private const int MessagePrefix = 5;

    /// <summary>The status of etcd's "too many requests", which it says before it proposes a write.</summary>
    private const string ResourceExhausted = "8";

    /// <summary>etcd 3.4 gives that refusal no status of its own, so all such errors count as refusals.</summary>
    private const string Unclassified = "2";

    private readonly ArrayBufferWriter<byte> _message = new();
    private readonly ArrayBufferWriter<byte> _reply = new();
    private TaskCompletionSource<Answer> _answer = new();

    public int Stream { get; set; }

    /// <summary>The bytes that the server allows us to send on this stream.</summary>
    public int Window { get; set; }

    public ReadOnlyMemory<byte> Unsent { get; set; }

    public bool IsHttpOk { get; set; }

    /// <summary>Null until the server has sent one.</summary>
    public string? GrpcStatus { get; set; }

    /// <summary>The message that answered a successful call.</summary>
    public ReadOnlySpan<byte> Reply => _reply.WrittenSpan[MessagePrefix..];

    public Task<Answer> Begin(IMessage message)
    {
        var length = message.CalculateSize();
        var bytes = _message.GetMemory(MessagePrefix + length)[..(MessagePrefix + length)];
        bytes.Span[0] = 0;
        BinaryPrimitives.WriteInt32BigEndian(bytes.Span[1..], length);
        message.WriteTo(bytes.Span[MessagePrefix..]);
        _reply.ResetWrittenCount();
        Unsent = bytes;
        IsHttpOk = false;
        GrpcStatus = null;
        _answer = new TaskCompletionSource<Answer>();
        return _answer.Task;
    }

    public void Take(ReadOnlySpan<byte> data) => _reply.Write(data);

    /// <summary>Continues the caller on this thread.</summary>
    /// <param name="failure">Null = the reply is complete.</param>
    public void End(string? failure) => _answer.SetResult((failure ?? FailureOfReply()) is { } reason
        ? new Answer(reason, IsRefusal: GrpcStatus is ResourceExhausted or Unclassified)
        : Answer.Success);

    private string? FailureOfReply()
    {
        if (!IsHttpOk)
            return "the HTTP status is not 200";
        if (GrpcStatus != "0")
            return $"grpc-status {GrpcStatus ?? "is missing"}";
        var reply = _reply.WrittenSpan;
        return reply is [0, _, _, _, _, ..] && Frame.Read31Bits(reply[1..]) == reply.Length - MessagePrefix
            ? null
            : "the reply is not one uncompressed message";
    }
}
