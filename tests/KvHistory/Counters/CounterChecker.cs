namespace KvHistory.Counters;

/// <summary>
/// Judges keys that have increments. Their quorum operations must be those of one register with rising tags, in which
/// an acknowledged increment counts once, an unknown one at most once, and a refused one never. A sum keeps the expiry
/// of the value before it, and has a tag unless another increment, or in a transaction any write, follows in the same
/// entry. No sum passes its increment's bound, and a 409 at a bound names a value from which it would. An expiry change
/// needs a live value, keeps it, and gives it the new expiry and a new tag.
/// </summary>
/// <remarks>
/// Of a write with an unknown outcome, condition and bounds are not checked. The search is quick if no two unknown
/// increments of a key have the same lowest set bit, since a sum then tells which of them it contains.
/// </remarks>
public static class CounterChecker
{
    /// <summary>One for each key whose operations have no such order; none when all is well.</summary>
    /// <param name="operations">Operations of any keys, in any order. Those of a key have the same replicas.</param>
    /// <param name="maxSteps">Bound of the work for one key. To reach it is an objection.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> operations, int maxSteps = 200_000) =>
        [.. operations.GroupBy(operation => operation.Key)
            .OrderBy(ofKey => ofKey.Key, StringComparer.Ordinal)
            .Select(ofKey => new CounterSearch([.. ofKey]).Objection(maxSteps))
            .OfType<string>()];
}
