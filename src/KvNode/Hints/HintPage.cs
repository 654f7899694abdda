namespace KvNode.Hints;

/// <summary>Hints of a log, in its order, to be delivered next.</summary>
/// <param name="Segment">The segment that they are in.</param>
/// <param name="End">The offset in the segment at which the next page begins.</param>
internal sealed record HintPage(IReadOnlyList<Hint> Hints, int Segment, long End)
{
    public static readonly HintPage Empty = new([], Segment: -1, End: 0);

    /// <summary>The outcome of each hint that the page skipped.</summary>
    public IReadOnlyList<HintOutcome> LeftOut { get; init; } = [];

    /// <summary>There was nothing more in the log.</summary>
    public bool IsEmpty => Hints.Count + LeftOut.Count == 0;
}
