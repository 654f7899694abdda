using KvHistory;
using KvHistory.Promises;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Verdicts;

/// <summary>Judges the <see cref="TransactionKeys"/> together, and hands each of them to the other judges.</summary>
/// <param name="accepted">The times at which an operator has given up writes, in their order.</param>
internal sealed class TransactionJudge(History history, IReadOnlyList<Setback> accepted)
{
    private readonly List<RecordedCall> _calls = [.. history.Entries.OfType<RecordedCall>()];

    /// <inheritdoc cref="Faults.JournalTails.TornFrom"/>
    public long TornFrom { get; init; } = long.MaxValue;

    /// <summary>A lost slot may take a part of a transaction with it, on any key.</summary>
    public IReadOnlyList<Setback> Setbacks =>
        [.. accepted.Select(one => one with { Concerns = key => TransactionKeys.Contains(key) || one.Concerns(key) })];

    /// <summary>All operations on single keys, with what each transaction is to each of its keys.</summary>
    /// <param name="copies">Of each key.</param>
    public IReadOnlyList<Operation> Operations(int copies) =>
    [
        .. history.Operations,
        .. _calls.Where(call => call.Kind == CallKind.Transaction)
            .Select(call => MayComeBack(call) ? CallEras.Open(call) : call)
            .SelectMany(call => CallProjections.OperationsOf(call, copies)),
    ];

    public IReadOnlyList<string> Objections()
    {
        List<RecordedCall> calls =
        [
            .. _calls,
            .. history.Operations.Where(one => TransactionKeys.Contains(one.Key)).Select(CallProjections.CallOf),
        ];
        var keys = calls.SelectMany(call => call.Parts).Select(part => part.Key).Distinct().ToList();
        calls.AddRange(history.Entries.OfType<RangeRead>().Where(range => range.IsCluster)
            .Select(range => CallProjections.CallOf(range, keys)));
        calls.RemoveAll(call => call.Start >= TornFrom);
        calls = calls.ConvertAll(call => call.End < TornFrom ? call : CallEras.Open(call));
        return
        [
            .. Imbalances(),
            .. CallEras.Of(calls, accepted).SelectMany(era => TransactionChecker.Objections(era)).Distinct(),
        ];
    }

    /// <summary>A backup or a power failure may bring back the attempt of a commit that was given up.</summary>
    private bool MayComeBack(RecordedCall call) => call.Outcome == Outcome.Refused
        && (call.End >= TornFrom
            || accepted.Any(setback => call.Start <= setback.BackTo && call.End >= setback.BackTo));

    /// <summary>An order of all calls says more; this is seen at a glance.</summary>
    private IEnumerable<string> Imbalances() =>
        from call in _calls
        where call.IsAcknowledged && call.End < TornFrom && accepted.All(setback => call.End < setback.At)
        let accounts = call.Parts.Where(part => !part.IsWrite && TransactionKeys.IsAccount(part.Key)).ToList()
        where accounts.Count == TransactionKeys.Accounts.Count
            && accounts.Sum(account => TransactionKeys.BalanceOf(account.Value)) != 0
        select $"{accounts[0].Key}: the bank does not add up: {call}";
}
