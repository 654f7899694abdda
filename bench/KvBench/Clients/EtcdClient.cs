using Google.Protobuf;
using KvBench.Clients.Etcd;

namespace KvBench.Clients;

/// <summary>Asks etcd over gRPC.</summary>
internal sealed class EtcdClient : StoreClient
{
    private const string Service = "/etcdserverpb.KV/";

    private static readonly MessageParser<PutReply> PutReplies = PutReply.Parser.WithDiscardUnknownFields(true);
    private static readonly MessageParser<RangeReply> RangeReplies = RangeReply.Parser.WithDiscardUnknownFields(true);
    private static readonly MessageParser<TxnReply> TxnReplies = TxnReply.Parser.WithDiscardUnknownFields(true);

    private readonly GrpcChannel _channel;

    /// <summary>Null during a compaction.</summary>
    private Request? _request;

    /// <summary>Of this connection's last write, and so the <c>mod_revision</c> of the key that it wrote.</summary>
    private long _revision;

    public EtcdClient(Uri member)
        : base(member) => _channel = new GrpcChannel(Wire, member.Authority);

    public override void Send(Request request)
    {
        _request = request;
        (string Path, IMessage Message) call = request switch
        {
            Get get => (Service + "Range", new RangeCall { Key = ByteString.CopyFromUtf8(get.Key) }),
            Put put => (Service + "Put", CallOf(put)),
            PutIfUnchanged write => (Service + "Txn", IfUnchanged(CallOf(write.Put))),
            Batch batch => (Service + "Txn", new TxnCall { Steps = { batch.Puts.Select(StepOf) } }),
            _ => throw new ArgumentOutOfRangeException(nameof(request), request, "etcd has no call for this request"),
        };
        _channel.Call(call.Path, call.Message);
    }

    public override Answer? Receive() => _channel.Receive() switch
    {
        { Failure: null } => Judge(_channel.Reply),
        var failedOrIncomplete => failedOrIncomplete,
    };

    /// <summary>Drops the revisions before this connection's last write, and waits until they are gone.</summary>
    public Answer Compact()
    {
        _request = null;
        _channel.Call(Service + "Compact", new CompactCall { Revision = _revision, Physical = true });
        return AwaitAnswer();
    }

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

    private Answer Judge(ReadOnlySpan<byte> reply)
    {
        switch (_request)
        {
            case Get get when RangeReplies.ParseFrom(reply).Entries.Count != 1:
                return new Answer($"{get.Key} has no value");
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
