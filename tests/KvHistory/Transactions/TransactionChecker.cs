namespace KvHistory.Transactions;

/// <summary>
/// Judges whether calls on several keys are strictly serializable: whether they have one order that respects real time,
/// in which each key's tags rise and every answer is right. A call with an unknown outcome may take effect at any time
/// from its start on, or never, but only as a whole. A sum is exact, within its bounds, and keeps the expiry; one
/// without a tag is replaced before anybody reads the key.
/// <para>
/// A snapshot has a place in that order too, before its view was known to be open. Of each key it shows the state
/// there, or a later single-key write that has not built on a later transaction. A listing is a snapshot of each key
/// alone.
/// </para>
/// </summary>
/// <remarks>
/// Values may repeat, but the search is quickest if none is put twice into one key, and if a key's increments are
/// different powers of two. The expiries that answers report are left to the checkers of single keys: see
/// <see cref="CallProjections"/>.
/// </remarks>
public static class TransactionChecker
{
    /// <summary>One or more for each group of keys without such an order; none when all is well.</summary>
    /// <param name="calls">All calls of their keys, which are absent at first, in any order.</param>
    /// <param name="maxSteps">Bound of the work for one group of keys. To reach it is an objection.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<RecordedCall> calls, int maxSteps = 200_000) =>
        [.. Groups([.. calls.Where(call => call.Parts.Count > 0).SelectMany(Atoms)])
            .SelectMany(group => OfGroup([.. group], maxSteps))];

    private static IEnumerable<RecordedCall> Atoms(RecordedCall call) =>
        call.Kind == CallKind.Listing ? call.Parts.Select(part => call with { Parts = [part] }) : [call];

    /// <summary>Keys that no chain of calls connects need no common order.</summary>
    private static IEnumerable<IEnumerable<RecordedCall>> Groups(List<RecordedCall> calls)
    {
        var parents = new Dictionary<string, string>();
        foreach (var call in calls)
        {
            var root = RootOf(call.Parts[0].Key);
            foreach (var other in call.Parts.Select(part => RootOf(part.Key)).Where(found => found != root))
                parents[other] = root;
        }

        return calls.GroupBy(call => RootOf(call.Parts[0].Key));

        string RootOf(string key) => parents.TryGetValue(key, out var parent) ? RootOf(parent) : key;
    }

    private static List<string> OfGroup(List<RecordedCall> calls, int maxSteps)
    {
        var evidence = new Evidence(calls);
        var objections = evidence.Inventions().ToList();
        if (objections.Count == 0 && new OrderSearch(new Placements(calls, evidence)).Objection(maxSteps) is { } found)
            objections.Add(found);
        return objections;
    }
}
