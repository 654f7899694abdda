using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Turns the messages of one procedure into tasks. Dispose it when the procedure has ended.</summary>
/// <param name="span">The steps are traced under it; null = they are not traced.</param>
internal sealed class ProcedureHost(TransactionContext node, Activity? span) : IProcedureHost, IDisposable
{
    private readonly ActorSystem _system = node.Context.System;
    private readonly Replication _replication = node.Ballots.Replication;
    private readonly MemoryLease _memory = node.Context.ClientMemory.Lease();
    private readonly List<ITimer> _pauses = [];

    public TimeSpan Now => _system.Scheduler.MonotonicClock;

    public IWriteClock Clock => _replication.WriteClock;

    public Quorum Quorum => node.Steps.Quorum;

    public bool HasLevel => _replication.Ring.Allows(RingLevel.Transactions);

    public TimeSpan? Grace => node.Grace.Shortest;

    public Task<ClientReply> RunAsync(ClientRequest step) => step is RangeEntities range
        ? ListAsync(range)
        : AwaitAsync<ClientReply>(then => node.Steps.Queue(step with { Span = span }, then));

    public async Task<ClientReply> ReadViewsAsync(TimeSpan timeout) =>
        await CallAsync(timeout, call => node.ViewReads.Join(Now + timeout, reply => call.TryAnswer(reply)))
            as ClientReply ?? node.Steps.Late(timeout);

    public Task<ClientReply?> RaiseLevelAsync(TimeSpan timeout) =>
        AwaitAsync<ClientReply?>(then => node.Steps.RaiseLevel(timeout, then));

    public async Task<ReplicaReply> AskOwnAsync(ReplicaRequest request)
    {
        var timeout = node.Timeout;
        request = request with { Deadline = Now + timeout };
        return await CallAsync(timeout, call => _replication.Peers.Self.Replicas.Tell(request, call)) as ReplicaReply
            ?? new ReplicaFailed($"this node's table gave {Deadline.Explain(timeout)}");
    }

    /// <summary>The actor system's own timers are too coarse for a few milliseconds.</summary>
    public async Task PauseAsync(TimeSpan pause)
    {
        var over = new TaskCompletionSource();
        await using var timer =
            _replication.Time.CreateTimer(_ => over.SetResult(), null, pause, Timeout.InfiniteTimeSpan);
        _pauses.Add(timer);
        await over.Task;
        _pauses.Remove(timer);
    }

    public async Task<OwnSlot?> TakeSlotAsync(TimeSpan timeout) =>
        await CallAsync(timeout, node.Slots.Await) as OwnSlot;

    public void ReturnSlot(OwnSlot slot) => node.Slots.Return(slot);

    public bool HasLost(Intent intent)
    {
        var ordinal = intent.Slot / HiddenKeys.SlotsPerNode;
        if (ordinal == _replication.Peers.Self.Member.Ordinal)
            return node.Slots.IsFree(intent.Slot);
        return _replication.Peers.Others.FirstOrDefault(peer => peer.Member.Ordinal == ordinal) is not { } coordinator
            || node.Ballots.WhyDown(coordinator.Member) is not null;
    }

    public bool Owns(Key key) =>
        _replication.Ring.Owners(key.Partition, Quorum.From).Contains(_replication.Peers.Self.Member);

    public ClientReply? Charge(long bytes) =>
        _memory.TryGrowTo(bytes) ? null : new Unavailable(MemoryLease.Refusal, _replication.Settings.RetryAfter);

    public void Count(TransactionEvent happened) => node.Metrics.Count(happened);

    public void Dispose()
    {
        _memory.Dispose();
        _pauses.ForEach(timer => timer.Dispose());
    }

    private static Task<T> AwaitAsync<T>(Action<Action<T>> start)
    {
        var result = new TaskCompletionSource<T>();
        start(result.SetResult);
        return result.Task;
    }

    private Task<object> CallAsync(TimeSpan timeout, Action<TimedReply> send) =>
        AwaitAsync<object>(then => send(new TimedReply(_system, timeout, then)));

    private async Task<ClientReply> ListAsync(RangeEntities range)
    {
        List<Entry> entries = [];
        List<int> sizes = [];
        var reply = await AwaitAsync<ClientReply>(then => node.Steps.Start(range with { Span = span }, then));
        while (reply is RangeChunk chunk)
        {
            entries.AddRange(chunk.Entries);
            sizes.AddRange(chunk.Sizes ?? []);
            if (chunk.IsLast)
                return chunk with { Entries = entries, Sizes = chunk.Sizes is null ? null : sizes };
            reply = await AwaitAsync<ClientReply>(then => node.Steps.Continue(range, chunk, then));
        }

        return reply;
    }
}
