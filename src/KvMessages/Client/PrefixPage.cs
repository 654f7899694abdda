namespace KvMessages.Client;

/// <summary>One step in deleting a prefix: the keys that a listing has found. Each gets a plain delete.</summary>
/// <param name="Next">See <see cref="RangeChunk.Next"/>.</param>
internal sealed record PrefixPage(IReadOnlyList<Key> Keys, Key? Next)
{
    /// <summary>The listing. Whatever <paramref name="after"/> is, it stays within the prefix.</summary>
    /// <param name="prefix">A key, since it must not be empty.</param>
    public static RangeEntities RequestOf(Key prefix, Key? after, long limit, Quorum quorum, TimeSpan timeout)
    {
        var end = KeyPrefix.Of(prefix).End;
        var (start, afterStart) = after is null || after.CompareTo(prefix) < 0 ? (prefix, false)
            : end is not null && after.CompareTo(end) >= 0 ? (end, false)
            : (after, true);
        return new RangeEntities(start, end, limit, IsCluster: true, quorum, timeout)
        {
            Given = new Quorum(0, 0),
            Listing = new ListingPage(afterStart, KeysOnly: true),
        };
    }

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
