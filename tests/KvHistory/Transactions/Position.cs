namespace KvHistory.Transactions;

/// <summary>The beginning of an order.</summary>
/// <param name="Done">The <see cref="Placements.Required"/> calls that have their place.</param>
/// <param name="Used">The <see cref="Placements.Optional"/> calls that have one.</param>
/// <param name="Rows">What they leave, by the keys' indexes.</param>
/// <param name="Guesses">How many of the optional calls were placed although nothing was waiting for them.</param>
internal sealed record Position(IndexSet Done, IndexSet Used, KeyRow[] Rows, int Guesses)
{
    /// <summary>
    /// Its last call is one of those that a sum needs. The rest follow depth first, since their orders mostly agree.
    /// </summary>
    public bool IsSumming { get; init; }

    /// <summary>Of two such positions, the one that has used only some of the other's calls is the better.</summary>
    public static IEqualityComparer<Position> SameState { get; } = EqualityComparer<Position>.Create(
        (one, other) => one!.Done.Equals(other!.Done) && Enumerable.SequenceEqual(one.Rows, other.Rows),
        position => position.Rows.Aggregate(position.Done.GetHashCode(), (hash, row) => HashCode.Combine(hash, row)));
}
