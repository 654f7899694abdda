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
    private static readonly MessageParser<RangeEntry> RangeEntries = RangeEntry.Parser.WithDiscardUnknownFields(true);

    private static readonly MessageParser<ReadingTxnReply> ReadingTxnReplies =
        ReadingTxnReply.Parser.WithDiscardUnknownFields(true);

    private readonly GrpcCall _call = new();

    /// <summary>
    /// The revision of this client's last write, and so the <c>mod_revision</c> of the key that it wrote.
    /// </summary>
    private long _revision;

    public async ValueTask<Answer> Ask(Request request)
    {
        (string Path, IMessage Message) call = request switch
        {
            Get get => (Service + "Range", RangeOf(get.Key)),
            Put put => (Service + "Put", CallOf(put)),
            PutIfUnchanged write => (Service + "Txn", IfRevision(write.Put.Key, _revision, StepOf(write.Put))),
            Batch batch => (Service + "Txn", new TxnCall { Steps = { batch.Puts.Select(StepOf) } }),
            ListEntries list => (Service + "Range", CallOf(list)),
            PutIfVersion write => (Service + "Txn", IfRevision(write.Put.Key, write.Version, StepOf(write.Put))),
            DeleteIfVersion delete => (Service + "Txn", IfRevision(delete.Key, delete.Version, StepOf(delete))),
            ReadAccounts read => (Service + "Txn", CallOf(read)),
            WriteAccounts write => (Service + "Txn", CallOf(write)),
            _ => throw new ArgumentOutOfRangeException(nameof(request), request, "etcd has no call for this request"),
        };
        var answer = await channel.Call(_call, call.Path, call.Message);
        return answer.IsSuccess ? Judge(request, _call.Reply) : answer;
    }

    /// <summary>Drops the revisions before this client's last write, and waits until they are gone.</summary>
    public Task<Answer> Compact() =>
        channel.Call(_call, Service + "Compact", new CompactCall { Revision = _revision, Physical = true });

    public void Dispose() => channel.Dispose();

    public static PutCall CallOf(Put put) =>
        new() { Key = ByteString.CopyFromUtf8(put.Key), Value = UnsafeByteOperations.UnsafeWrap(put.Value) };

    public static RangeCall RangeOf(string key) => new() { Key = ByteString.CopyFromUtf8(key) };

    private static Step StepOf(Put put) => new() { Put = CallOf(put) };

    private static Step StepOf(DeleteIfVersion delete) =>
        new() { Delete = new DeleteCall { Key = ByteString.CopyFromUtf8(delete.Key) } };

    /// <summary>The range ends where the prefix's slash becomes the next character.</summary>
    private static RangeCall CallOf(ListEntries list) => new()
    {
        Key = ByteString.CopyFromUtf8(list.After == "" ? list.Prefix : $"{list.After}\0"),
        RangeEnd = ByteString.CopyFromUtf8($"{list.Prefix[..^1]}0"),
        Limit = list.Limit,
        Serializable = true,
    };

    private static TxnCall CallOf(ReadAccounts read) =>
        new() { Steps = { read.Keys.Select(key => new Step { Range = RangeOf(key) }) } };

    private static TxnCall CallOf(WriteAccounts write) => new()
    {
        Conditions = { write.Accounts.Select(one => HasRevision(ByteString.CopyFromUtf8(one.Key), one.Version)) },
        Steps = { write.Accounts.Select(one => StepOf(one.ToPut())) },
    };

    private static Condition HasRevision(ByteString key, long revision) =>
        new() { Subject = Condition.Types.Subject.ModRevision, Key = key, ModRevision = revision };

    private static Answer AnswerOf(ReadAccounts read, ReadingTxnReply reply)
    {
        Account[] accounts =
        [
            .. reply.Steps.SelectMany(step => step.Range.Entries).Select(bytes => RangeEntries.ParseFrom(bytes))
                .Zip(read.Keys, (entry, key) => new Account(key, long.Parse(entry.Value.Span), entry.ModRevision)),
        ];
        return accounts.Length == read.Keys.Count ? Answer.Success with { Accounts = accounts } : Answer.NoAccount;
    }

    private static Answer AnswerOf(RangeReply page)
    {
        ListedEntry[] entries =
        [
            .. page.Entries.Select(bytes => RangeEntries.ParseFrom(bytes))
                .Select(entry => new ListedEntry(entry.Key.ToStringUtf8(), entry.ModRevision, entry.Value.Memory)),
        ];
        return Answer.Success with { Entries = entries, Next = page.More ? entries[^1].Key : null };
    }

    private static TxnCall IfRevision(string key, long revision, Step step) => new()
    {
        Conditions = { HasRevision(ByteString.CopyFromUtf8(key), revision) },
        Steps = { step },
    };

    private Answer Judge(Request request, ReadOnlySpan<byte> reply)
    {
        switch (request)
        {
            case Get when RangeReplies.ParseFrom(reply).Entries.Count != 1:
                return Answer.NoValue;
            case Put:
                _revision = PutReplies.ParseFrom(reply).Header.Revision;
                break;
            case ReadAccounts read:
                return AnswerOf(read, ReadingTxnReplies.ParseFrom(reply));
            case ListEntries:
                return AnswerOf(RangeReplies.ParseFrom(reply));
            case PutIfVersion:
                return TxnReplies.ParseFrom(reply) is { Succeeded: true } written
                    ? Answer.Success with { Version = written.Header.Revision }
                    : Answer.Conflict;
            case WriteAccounts or DeleteIfVersion when !TxnReplies.ParseFrom(reply).Succeeded:
                return Answer.Conflict;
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
