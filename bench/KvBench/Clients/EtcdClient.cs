using Google.Protobuf;
using KvBench.Clients.Etcd;

namespace KvBench.Clients;

/// <summary>Asks etcd over gRPC.</summary>
/// <param name="channel">May be shared with other clients; the first to be disposed closes it.</param>
internal sealed class EtcdClient(GrpcChannel channel) : IStoreClient
{
    private const string Service = "/etcdserverpb.KV/";

    private static readonly MessageParser<PutReply> PutReplies = PutReply.Parser.WithDiscardUnknownFields(true);
    private static readonly MessageParser<RangeReply> RangeReplies = RangeReply.Parser.WithDiscardUnknownFields(true);
    private static readonly MessageParser<TxnReply> TxnReplies = TxnReply.Parser.WithDiscardUnknownFields(true);

    private readonly GrpcCall _call = new();

    /// <summary>Of this client's last write, and so the <c>mod_revision</c> of the key that it wrote.</summary>
    private long _revision;

    public async ValueTask<Answer> Ask(Request request)
    {
        (string Path, IMessage Message) call = request switch
        {
            Get get => (Service + "Range", new RangeCall { Key = ByteString.CopyFromUtf8(get.Key) }),
            Put put => (Service + "Put", CallOf(put)),
            PutIfUnchanged write => (Service + "Txn", IfUnchanged(CallOf(write.Put))),
            Batch batch => (Service + "Txn", new TxnCall { Steps = { batch.Puts.Select(StepOf) } }),
            _ => throw new ArgumentOutOfRangeException(nameof(request), request, "etcd has no call for this request"),
        };
        var answer = await channel.Call(_call, call.Path, call.Message);
        return answer.IsSuccess ? Judge(request, _call.Reply) : answer;
    }

    /// <summary>Drops the revisions before this client's last write, and waits until they are gone.</summary>
    public Task<Answer> Compact() =>
        channel.Call(_call, Service + "Compact", new CompactCall { Revision = _revision, Physical = true });

    public void Dispose() => channel.Dispose();

    private static PutCall CallOf(Put put) =>
        new() { Key = ByteString.CopyFromUtf8(put.Key), Value = UnsafeByteOperations.UnsafeWrap(put.Value) };

    private static Step StepOf(Put put) => new() { Put = CallOf(put) };

    private TxnCall IfUnchanged(PutCall put) => new()
    {
        Conditions =
        {
            new Condition { Subject = Condition.Types.Subject.ModRevision, Key = put.Key, ModRevision = _revision },
        },
        Steps = { new Step { Put = put } },
    };

    private Answer Judge(Request request, ReadOnlySpan<byte> reply)
    {
        switch (request)
        {
            case Get when RangeReplies.ParseFrom(reply).Entries.Count != 1:
                return new Answer("the key has no value");
            case Put:
                _revision = PutReplies.ParseFrom(reply).Header.Revision;
                break;
            case PutIfUnchanged or Batch:
                var transaction = TxnReplies.ParseFrom(reply);
                if (!transaction.Succeeded)
                    return new Answer("the transaction's condition failed");
                _revision = transaction.Header.Revision;
                break;
        }

        return Answer.Success;
    }
}
