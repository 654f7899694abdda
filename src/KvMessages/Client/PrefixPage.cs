namespace KvMessages.Client;

/// <summary>One step in deleting a prefix: the keys that a listing has found. Each gets a plain delete.</summary>
/// <param name="Next">See <see cref="RangeChunk.Next"/>.</param>
internal sealed record PrefixPage(IReadOnlyList<Key> Keys, Key? Next)
{
    /// <summary>
    /// A page ends before the first key that is left, so no loop skips one. It fails if that is no progress, or if a
    /// delete may yet apply.
    /// </summary>
    /// <param name="outcomes">One for each key.</param>
    public PageDeletion Settle(IReadOnlyList<DeleteOutcome> outcomes)
    {
        var deleted = outcomes.Count(outcome => outcome == DeleteOutcome.Deleted);
        if (deleted == Keys.Count)
            return new(deleted, HasFailed: false, Next, []);
        var leading = outcomes.TakeWhile(outcome => outcome == DeleteOutcome.Deleted).Count();
        Key[] unconfirmed = [.. Keys.Where((_, index) => outcomes[index] == DeleteOutcome.Unknown)];
        return leading > 0 && unconfirmed.Length == 0
            ? new(deleted, HasFailed: false, Keys[leading - 1], [])
            : new(deleted, HasFailed: true, Next: null, unconfirmed);
    }
}
