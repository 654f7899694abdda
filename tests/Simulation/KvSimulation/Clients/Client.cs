using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>
/// One client: its operations one after the other, each when it is due or when the one before has ended. What it
/// learns goes into the history.
/// </summary>
internal sealed class Client
{
    private readonly SimulationWorld _world;
    private readonly IService _service;
    private readonly History _history;
    private readonly KnownTags _tags;
    private readonly Queue<PlannedRequest> _due = new();
    private bool _busy;
    private int _stallingRanges;

    public Client(SimulationWorld world, IService service, History history, KnownTags tags)
    {
        _world = world;
        _service = service;
        _history = history;
        _tags = tags;
    }

    /// <summary>True when nothing is under way and nothing waits.</summary>
    public bool IsIdle => !_busy && _due.Count == 0 && _stallingRanges == 0;

    /// <summary>Whether it drops what falls due while it is busy. On slow hardware it would never catch up.</summary>
    public bool Skips { get; init; }

    /// <summary>Gets each try that has reached a node, when it has ended.</summary>
    public Action<PlannedOperation, Operation, Answer>? Ended { get; init; }

    /// <summary>Lets it do these, each at its time from now on.</summary>
    public void Plan(IEnumerable<PlannedRequest> requests)
    {
        foreach (var request in requests)
            _world.After(request.At, () => Take(request));
    }

    /// <summary>Lets it do this as soon as those before are done.</summary>
    public void Take(PlannedRequest request)
    {
        if (request is PlannedRange { Stall.Ticks: > 0 } range)
        {
            _stallingRanges++;
            _service.Read(range, FinishStalling);
            return;
        }

        if (Skips && _busy)
            return;
        _due.Enqueue(request);
        if (!_busy)
            Next();
    }

    private void Next()
    {
        _busy = _due.TryDequeue(out var request);
        if (request is PlannedOperation operation)
            Try([operation], attempt: 0);
        else if (request is PlannedBatch batch)
            Try(batch.Operations, attempt: 0);
        else if (request is PlannedRange range)
            _service.Read(range, Finish);
        else if (request is PlannedTransaction transaction)
            _service.Transact(transaction, _tags.PartsOf(transaction), FinishTransaction);
        else if (request is PlannedSave save)
            _service.Save(save, FinishSave);
    }

    private void FinishTransaction(RecordedCall? call)
    {
        if (call is not null)
        {
            _history.Add(call);
            _tags.Learn(call);
        }

        Next();
    }

    private void FinishSave(IReadOnlyList<HistoryEntry> entries)
    {
        foreach (var entry in entries)
            _history.Add(entry);
        Next();
    }

    private void Finish(RangeRead? range)
    {
        if (range is not null)
            _history.Add(range);
        Next();
    }

    private void FinishStalling(RangeRead? range)
    {
        if (range is not null)
            _history.Add(range);
        _stallingRanges--;
    }

    /// <summary>When all have ended, those that failed are tried again together.</summary>
    private void Try(IReadOnlyList<PlannedOperation> operations, int attempt)
    {
        var (start, open, again) = (_world.Ticks, operations.Count, new List<PlannedOperation>());
        Call[] calls = [.. operations.Select(one => CallOf(one, attempt))];
        _service.Ask(calls, (call, answer) =>
        {
            Learn(call, start, answer);
            if (answer.Outcome is not Outcome.Acknowledged && attempt < call.Planned.Retries)
                again.Add(call.Planned);
            if (--open > 0)
                return;
            if (again.Count > 0)
                Try(again, attempt + 1);
            else
                Next();
        });
    }

    private Call CallOf(PlannedOperation planned, int attempt) => new(
        planned, planned.ValueOf(attempt), _tags.ConditionOf(planned),
        planned.Window?.At(_world.Options.Epoch + _world.Now));

    private void Learn(Call call, long start, Answer answer)
    {
        if (answer.Outcome is not { } outcome)
            return;
        var operation = Record(call, start, answer, outcome);
        _history.Add(operation);
        _tags.Learn(operation);
        Ended?.Invoke(call.Planned, operation, answer);
    }

    private static Increment IncrementOf(PlannedOperation planned, Answer answer) =>
        (answer.Increment ?? new Increment(planned.By)) with { Min = planned.Min, Max = planned.Max };

    private Operation Record(Call call, long start, Answer answer, Outcome outcome) => new()
    {
        Client = call.Planned.Client,
        Node = answer.Node,
        Kind = call.Planned.Kind,
        Key = call.Planned.Key,
        Value = call.Planned.Kind switch
        {
            OperationKind.Put => call.Value,
            OperationKind.Get or OperationKind.Add => answer.Value,
            _ => null,
        },
        Condition = call.Condition,
        Window = call.Window,
        Increment = call.Planned.Kind == OperationKind.Add ? IncrementOf(call.Planned, answer) : null,
        NewExpiry = answer.NewExpiry,
        Ack = call.Planned.Quorum.Ack,
        From = call.Planned.Quorum.From,
        Outcome = outcome,
        Start = start,
        End = _world.Ticks,
        Version = answer.Version,
        Status = answer.Status,
        ExpiresAt = answer.ExpiresAt,
        ExpirySlack = answer.ExpirySlack,
        Clocks = answer.Clocks,
    };
}
