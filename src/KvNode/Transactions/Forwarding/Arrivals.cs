namespace KvNode.Transactions.Forwarding;

/// <summary>
/// Lets a target answer each forward only once. A second copy must neither run nor be declined: the origin would take
/// the decline for the first copy's, and run the transaction again. Not thread-safe.
/// </summary>
/// <param name="run">This run of the node. It cannot know what an earlier one has done.</param>
/// <param name="window">See <see cref="NodeLimits.ArrivalWindow"/>.</param>
internal sealed class Arrivals(ulong run, int window)
{
    /// <summary>An origin is remembered for this long after its last deadline.</summary>
    public static readonly TimeSpan Memory = TimeSpan.FromMinutes(1);

    private readonly Dictionary<ulong, Origin> _origins = [];

    /// <summary>How many runs of other nodes it remembers.</summary>
    public int Count => _origins.Count;

    public Arrival Note(ForwardTransaction forward, TimeSpan now)
    {
        if (forward.TargetRun != run)
            return Arrival.ForOtherRun;
        if (forward.Until + Memory <= now)
            return Arrival.MayBeCopy;
        var origin = Find(forward.Origin, now);
        ref var highest = ref origin.Highest[forward.Number % (ulong)window];
        if (forward.Number <= highest)
            return Arrival.MayBeCopy;
        highest = forward.Number;
        if (origin.Until < forward.Until)
            origin.Until = forward.Until;
        return now < forward.Until ? Arrival.InTime : Arrival.Late;
    }

    private Origin Find(ulong id, TimeSpan now)
    {
        if (_origins.TryGetValue(id, out var known))
            return known;
        foreach (var (other, origin) in _origins)
        {
            if (origin.Until + Memory <= now)
                _origins.Remove(other);
        }

        return _origins[id] = new Origin(window) { Until = now };
    }

    private sealed class Origin(int window)
    {
        /// <summary>The highest number that has come, for each remainder.</summary>
        public ulong[] Highest { get; } = new ulong[window];

        public TimeSpan Until { get; set; }
    }
}

internal enum Arrival
{
    InTime,

    /// <summary>It is the first copy, but its deadline has passed.</summary>
    Late,

    MayBeCopy,
    ForOtherRun,
}
