using System.Collections.Concurrent;

namespace KvHttp.Tests.Support;

/// <summary>A fake front and store: keeps values in memory, or replies as the test says (null = no reply).</summary>
internal sealed class ScriptedFront
{
    /// <summary>2001-09-09 01:46:40 UTC: a time whose Last-Modified a test can write down.</summary>
    public const long FirstMillisecond = 1_000_000_000_000;

    private readonly ConcurrentDictionary<Key, Entry> _entries = new();
    private int _counter;

    public ScriptedFront() => Answer = Keep;

    public Func<ClientRequest, object?> Answer { get; set; }

    /// <summary>Every request that came, in order.</summary>
    public ConcurrentQueue<ClientRequest> Requests { get; } = new();

    /// <summary>The senders, in the same order, so that a test can reply late.</summary>
    public ConcurrentQueue<IActorRef> Askers { get; } = new();

    /// <summary>The number of requests in each <see cref="RequestBatch"/>.</summary>
    public ConcurrentQueue<int> BatchSizes { get; } = new();

    public ConcurrentQueue<WatchRequest> Cancelled { get; } = new();

    public Props Props => Props.CreateBy(new Producer(this));

    private object Keep(ClientRequest request)
    {
        var (ack, from) = request is WatchKey ? Quorum.Majority(3) : request.Quorum;
        var version = Version.Of(FirstMillisecond + _counter / 1000, _counter++ % 1000, 1);
        var current = _entries.GetValueOrDefault(request.Key)?.Tag;
        if (request is TransactionRequest transaction)
            return Commit(transaction, version);
        if (request is ViewRequest)
            return request is CloseView ? new ViewClosed() : new ViewOpen(version);
        if (request.Condition?.Holds(current) == false)
            return new ConditionFailed(current, ack, from);
        switch (request)
        {
            case PutEntity put:
                _entries[put.Key] = Entry.Put(put.Key, version, put.Value, put.ExpiresAt);
                return new Written(version, ack, from);
            case AddEntity add:
                return new Added(add.By, version, ack, from) { ExpiresAt = FirstMillisecond + add.TimeToLive };
            case ExpireEntity change:
                return new Written(version, ack, from) { ExpiresAt = FirstMillisecond + change.TimeToLive };
            case DeleteEntity:
                _entries.TryRemove(request.Key, out _);
                return new Written(version, ack, from);
            default:
                return _entries.TryGetValue(request.Key, out var entry)
                    ? new Found(entry, ack, from)
                    : new NotFound(ack, from);
        }
    }

    private ClientReply Commit(TransactionRequest request, Version version)
    {
        var (ack, from) = request.Quorum;
        foreach (var (index, operation) in request.Operations.Index())
        {
            var live = _entries.GetValueOrDefault(operation.Key);
            if (!operation.Holds(live))
                return new TransactionRefused(index, live?.Tag, ack, from);
        }

        return new Committed([.. request.Operations.Select(operation => Apply(operation, version))], ack, from);
    }

    private Entry? Apply(TransactionOperation operation, Version version)
    {
        switch (operation.Verb)
        {
            case TransactionVerb.Put:
                var put = Entry.Put(operation.Key, version, operation.Value, FirstMillisecond + operation.TimeToLive);
                return _entries[operation.Key] = put;
            case TransactionVerb.Add:
                return Entry.Put(operation.Key, version, Encoding.ASCII.GetBytes($"{operation.By}"));
            case TransactionVerb.Delete:
                _entries.TryRemove(operation.Key, out _);
                return Entry.Tombstone(operation.Key, version);
            default:
                return _entries.GetValueOrDefault(operation.Key);
        }
    }

    private sealed class Shell(ScriptedFront front) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is CancelWatch cancel)
            {
                front.Cancelled.Enqueue(cancel.Request);
                return;
            }

            if (message is RequestBatch batch)
            {
                front.BatchSizes.Enqueue(batch.Requests.Count);
                foreach (var one in batch.Requests)
                    Self.Tell(one.Request, one.ReplyTo);
                return;
            }

            // A test may replace the script as soon as it sees the request.
            var request = (ClientRequest)message;
            var script = front.Answer;
            front.Askers.Enqueue(Sender);
            front.Requests.Enqueue(request);
            var answer = script(request);
            if (answer is ScriptedRange range)
                Context.ActorOf(range.Props).Forward(request);
            else if (answer is not null)
                Sender.Tell(answer);
        }
    }

    private sealed class Producer(ScriptedFront front) : IIndirectActorProducer
    {
        public Type ActorType => typeof(Shell);

        public ActorBase Produce() => new Shell(front);

        public void Release(ActorBase actor)
        {
        }
    }
}
