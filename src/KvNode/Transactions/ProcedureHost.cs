using System.Diagnostics;
using KvMessages.Sampling;
using KvNode.Ballots;
using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Turns the messages of one procedure into tasks. Dispose it when the procedure has ended.</summary>
/// <param name="span">The steps are traced under it; null = they are not traced.</param>
/// <param name="trail">The steps report their waits to it.</param>
internal sealed class ProcedureHost(TransactionContext transactions, Activity? span, TrailRef trail)
    : IProcedureHost, IDisposable
{
    private readonly ActorSystem _system = transactions.Node.System;
    private readonly Replication _replication = transactions.Ballots.Replication;
    private readonly MemoryLease _memory = transactions.Node.ClientMemory.Lease();
    private readonly StepBatch _batch =
        new(transactions.Ballots, transactions.Actors, transactions.Node.Limits.BatchSteps);
    private readonly List<ITimer> _pauses = [];

    public TimeSpan Now => _system.Scheduler.MonotonicClock;

    public IWriteClock Clock => _replication.WriteClock;

    public Quorum Quorum => transactions.Steps.Quorum;

    public bool UsesTransactions => _replication.Ring.UsesTransactions;

    public TimeSpan? Grace => transactions.Grace.Shortest;

    public int SmallValue => _memory.MaxUncharged;

    public int SweepPage => transactions.Node.Limits.SweepPage;

    public TimeSpan RoundTrip => transactions.Ballots.WriteTime;

    public Entry? LastViews => transactions.ViewReads.Last?.Entry;

    public Task<ClientReply> RunAsync(ClientRequest step) => step is RangeEntities range
        ? ListAsync(range)
        : AwaitAsync<ClientReply>(then => transactions.Steps.Queue(Traced(step), _batch, reply =>
        {
            transactions.Forwarder.Observe(reply);
            then(reply);
        }));

    public async Task<ClientReply> ReadViewsAsync(TimeSpan timeout) =>
        await AskAsync(timeout, asker => transactions.ViewReads.Join(Now + timeout, reply => asker.TryAnswer(reply)))
            as ClientReply ?? transactions.Steps.TimedOut(timeout);

    public Task<ClientReply?> RaiseLevelAsync(TimeSpan timeout) =>
        AwaitAsync<ClientReply?>(then => transactions.Steps.RaiseLevel(timeout, then));

    public bool HasMajority(Key key) => transactions.HasMajority(key);

    public async Task<ReplicaReply> AskOwnAsync(ReplicaRequest request)
    {
        var timeout = transactions.Timeout;
        request = request with { Deadline = Now + timeout };
        return await AskAsync(timeout, asker => _replication.Peers.Self.Replicas.Tell(request, asker)) as ReplicaReply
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
        await AskAsync(timeout, transactions.Slots.Await) as OwnSlot;

    public void ReturnSlot(OwnSlot slot) => transactions.Slots.Return(slot);

    public bool HasLostCoordinator(Intent intent)
    {
        var ordinal = intent.Slot / HiddenKeys.SlotsPerNode;
        if (ordinal == _replication.Peers.Self.Member.Ordinal)
            return transactions.Slots.IsFree(intent.Slot);
        return _replication.Peers.Others.FirstOrDefault(peer => peer.Member.Ordinal == ordinal) is not { } coordinator
            || transactions.Ballots.WhyDown(coordinator.Member) is not null;
    }

    public void AbortLater(Intent intent, TimeSpan timeout) => transactions.Cleanups.Abort(intent, timeout);

    public bool Owns(Key key) =>
        _replication.Ring.Owners(key.Partition, Quorum.From).Contains(_replication.Peers.Self.Member);

    public LocalCopy FindCopy(Key key) => transactions.Ballots.FindCopy(key);

    public ClientReply? Charge(long bytes) =>
        _memory.TryGrowTo(bytes) ? null : new Unavailable(MemoryLease.Refusal, _replication.Settings.RetryAfter);

    public void Count(TransactionEvent happened) => transactions.Metrics.Count(happened);

    public void Dispose()
    {
        _memory.Dispose();
        _batch.Dispose();
        _pauses.ForEach(timer => timer.Dispose());
    }

    private static Task<T> AwaitAsync<T>(Action<Action<T>> start)
    {
        var result = new TaskCompletionSource<T>();
        start(result.SetResult);
        return result.Task;
    }

    private ClientRequest Traced(ClientRequest step) => step with { Span = span, Trail = trail };

    private Task<object> AskAsync(TimeSpan timeout, Action<TimedReply> send) =>
        AwaitAsync<object>(then => send(new TimedReply(_system, timeout, then)));

    private async Task<ClientReply> ListAsync(RangeEntities range)
    {
        List<Entry> entries = [];
        List<int> sizes = [];
        var reply = await AwaitAsync<ClientReply>(then => transactions.Steps.Start(Traced(range), then));
        while (reply is RangeChunk chunk)
        {
            entries.AddRange(chunk.Entries);
            sizes.AddRange(chunk.Sizes ?? []);
            if (chunk.IsLast)
                return chunk with { Entries = entries, Sizes = chunk.Sizes is null ? null : sizes };
            reply = await AwaitAsync<ClientReply>(then => transactions.Steps.Continue(range, chunk, then));
        }

        return reply;
    }
}
