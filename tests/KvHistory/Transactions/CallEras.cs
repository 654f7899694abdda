using KvHistory.Promises;

namespace KvHistory.Transactions;

/// <summary>
/// Splits calls at each <see cref="Setback"/>, so that every era can be judged by itself. A transaction may survive a
/// loss only in part, and so may one that ran during the backups. A loss concerns all keys, since it may have taken
/// the outcome of any transaction.
/// </summary>
public static class CallEras
{
    /// <param name="setbacks">In their order.</param>
    public static IEnumerable<IReadOnlyList<RecordedCall>> Of(
        IReadOnlyList<RecordedCall> calls, IEnumerable<Setback> setbacks)
    {
        foreach (var setback in setbacks)
        {
            var isLater = calls.ToLookup(call => call.Start > setback.At);
            yield return [.. isLater[false].Select(call => call.End < setback.At ? call : Open(call))];
            calls = setback.BackTo is { } backup
                ? [.. isLater[false].SelectMany(call => InBackup(call, backup)), .. isLater[true]]
                : WithoutSums([.. isLater[false].SelectMany(call => AfterLoss(call, setback.At))], isLater[true]);
        }

        yield return calls;
    }

    /// <summary>The call as if it had got no answer.</summary>
    public static RecordedCall Open(RecordedCall call) => call with
    {
        Outcome = Outcome.Unknown,
        Status = null,
        Parts = [.. call.Parts.Select(part => part.Unanswered())],
    };

    private static IEnumerable<RecordedCall> InBackup(RecordedCall call, long backup) =>
        call.End < backup ? [call] : call.Start <= backup ? Pieces(call) : [];

    private static IEnumerable<RecordedCall> AfterLoss(RecordedCall call, long loss) =>
        call.Outcome == Outcome.Refused && call.End < loss ? [] : Pieces(call);

    /// <summary>Each write alone, and without the state that it was checked against.</summary>
    private static IEnumerable<RecordedCall> Pieces(RecordedCall call) => Open(call).Parts
        .Where(part => part.IsWrite)
        .Select(part => Open(call) with
        {
            Kind = CallKind.SingleKey,
            Parts = [part with { Condition = null, IfValue = null, Min = null, Max = null }],
        });

    /// <summary>Any of a key's earlier increments may have survived, which are too many sums to try.</summary>
    private static List<RecordedCall> WithoutSums(List<RecordedCall> earlier, IEnumerable<RecordedCall> later)
    {
        var counters = earlier.SelectMany(call => call.Parts).Where(part => part.Kind == OperationKind.Add)
            .Select(part => part.Key).ToHashSet();
        return [.. earlier.Concat(later)
            .Select(call => call with { Parts = [.. call.Parts.Where(part => !counters.Contains(part.Key))] })];
    }
}
