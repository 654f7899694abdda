using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that a majority has had the state that a 412 or 409 names, while the request ran. That also covers refusals
/// by another request's read or ballot, which must have begun after this request arrived. A stale or unconfirmed state
/// harms a client only if the key changes at just that moment.
/// </summary>
internal sealed class RefusalChecker(RingLedger ledger, Majorities majorities, Tally reached)
{
    public IEnumerable<string> OfKeys(IEnumerable<Operation> operations) => operations
        .Where(one => one is { IsDecided: true, IsAcknowledged: false, IsQuorum: true } && !IsBorneOut(one))
        .Select(one => $"{one}, but no majority of the key's owners has shown that state meanwhile");

    /// <param name="copies">Of each key.</param>
    public IEnumerable<string> OfTransactions(IEnumerable<RecordedCall> calls, int copies) =>
        from call in calls
        where call.Kind == CallKind.Transaction
        from part in call.Parts
        where part.HasFailed && !IsBorneOut(call, part, copies)
        select $"{call}, but no majority of the owners of '{part.Key}' has shown that state meanwhile";

    private bool IsBorneOut(Operation refused)
    {
        reached.Add("replica: refusal judged");
        var key = Key.Of(refused.Key);
        var rows = majorities.ToOne(RunOptions.AddressOf(refused.Node), key, refused.From, refused.Start, refused.End);
        // A bound may be reached in the middle of a group's sums, at a value that is never stored.
        return refused.IsNotAdded
            ? rows.Any(row => HasValue(key, row, refused.Value)) || majorities.HasOwnWrite(refused)
            : rows.Any(row => HasTag(key, row, refused.Version));
    }

    private bool IsBorneOut(RecordedCall call, KeyPart part, int copies)
    {
        reached.Add("replica: transaction's refusal judged");
        var key = Key.Of(part.Key);
        return majorities.ToOne(asker: null, key, copies, call.Start, call.End)
            .Any(row => part.IsNotAdded ? HasValue(key, row, part.Value) : HasTag(key, row, part.Tag));
    }

    /// <summary>An intent also stands for what its commit writes.</summary>
    /// <param name="tag">Null = the key has no value.</param>
    private bool HasTag(Key key, Sighting row, ulong? tag) => tag is null
        ? row.MayBeAbsent
        : row.Tag.Value == tag
            || (row.Intent is { } intent
                && ledger.Slots.Of(HiddenKeys.Slot(intent.Slot), intent.Id)?.Tags.GetValueOrDefault(key).Value == tag);

    /// <param name="value">Null = the refusal names none.</param>
    private bool HasValue(Key key, Sighting row, string? value) => value is null || row.MayBeAbsent
        || ledger.CarriersOf(key, value).Contains(new Carrier(key, row.Version, Transaction: null));
}
