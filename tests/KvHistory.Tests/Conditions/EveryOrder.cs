namespace KvHistory.Tests.Conditions;

/// <summary>
/// Linearizability with conditions and rising tags by its definition: tries every order, and every tag for a write with
/// an unknown outcome. For a handful of operations.
/// </summary>
internal sealed class EveryOrder(IReadOnlyList<Operation> operations)
{
    private readonly ulong[] _named =
        [.. operations.SelectMany(one => new[] { one.Version, one.Condition?.Tag }).OfType<ulong>().Distinct()];

    public bool HasOne() => CanGoOn(operations, value: null, tag: 0);

    /// <param name="tag">A fraction is a tag that no operation names.</param>
    private bool CanGoOn(IReadOnlyList<Operation> left, string? value, double tag) =>
        left.All(IsOpen) || left.Any(next => !left.Any(other => !IsOpen(other) && other.Precedes(next))
            && StatesAfter(next, value, tag).Any(
                after => CanGoOn([.. left.Where(other => !ReferenceEquals(other, next))], after.Value, after.Tag)));

    private IEnumerable<(string? Value, double Tag)> StatesAfter(Operation next, string? value, double tag)
    {
        ulong? live = value is null ? null : double.IsInteger(tag) ? (ulong)tag : ulong.MaxValue;
        var holds = next.Condition?.Holds(live) != false;
        if (!next.MayApply)
            return next.Version == live && (next.IsWrite ? !holds : next.Value == value) ? [(value, tag)] : [];
        double[] tags = IsOpen(next) ? [tag + (1.0 / 64), .. _named] : [next.Version!.Value];
        return tags.Where(own => holds && own > tag).Select(own => (next.Value, own));
    }

    private static bool IsOpen(Operation operation) => operation.Outcome == Outcome.Unknown;
}
