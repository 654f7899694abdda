namespace KvHistory.Conditions;

/// <summary>
/// Gives each effect a cause of its own, since a write applies at most once. It is a bipartite matching by augmenting
/// paths.
/// </summary>
internal sealed class Matching
{
    /// <summary>For each write in use, all possible causes of the effect that it stands for.</summary>
    private readonly Dictionary<Operation, IReadOnlyList<Operation>> _used = new(ReferenceEqualityComparer.Instance);

    /// <param name="causes">Any one of these explains a further effect.</param>
    /// <returns>False when the earlier effects need all of them.</returns>
    public bool TryAdd(IReadOnlyList<Operation> causes) =>
        TryAssign(causes, new HashSet<Operation>(ReferenceEqualityComparer.Instance));

    private bool TryAssign(IReadOnlyList<Operation> causes, HashSet<Operation> tried)
    {
        var cause = causes.FirstOrDefault(write => !_used.ContainsKey(write))
            ?? causes.FirstOrDefault(write => tried.Add(write) && TryAssign(_used[write], tried));
        if (cause is not null)
            _used[cause] = causes;
        return cause is not null;
    }
}
