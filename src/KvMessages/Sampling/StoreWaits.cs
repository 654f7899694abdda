namespace KvMessages.Sampling;

/// <summary>What a coordinator has waited for, up to its reply. A mutable struct: keep it in a field.</summary>
internal struct StoreWaits
{
    /// <summary>The time behind other requests of the same key.</summary>
    public TimeSpan BusyKey { get; set; }

    public TimeSpan Replicas { get; private set; }

    /// <summary>The longest time in which no replica has answered, although some were asked.</summary>
    public TimeSpan LongestSilence { get; private set; }

    /// <summary>The replicas that had yet to answer in that time.</summary>
    public ReplicaSet Awaited { get; private set; }

    /// <summary>Counts the time from one of the coordinator's messages to the next.</summary>
    /// <param name="unanswered">The replicas that could have ended it.</param>
    public void AddSilence(TimeSpan silence, ReplicaSet unanswered)
    {
        Replicas += silence;
        if (silence > LongestSilence && unanswered != default)
            (LongestSilence, Awaited) = (silence, unanswered);
    }
}

/// <summary>Replicas by their positions in a coordinator's list. Those beyond the first 64 are left out.</summary>
internal readonly record struct ReplicaSet(ulong Bits)
{
    public static ReplicaSet First(int count) => new(BitOf(count) - 1);

    public ReplicaSet With(int position) => new(Bits | BitOf(position));

    public ReplicaSet Without(int position) => new(Bits & ~BitOf(position));

    public string[] AddressesIn(IReadOnlyList<IReplicaNode> nodes)
    {
        var bits = Bits;
        return [.. nodes.Where((_, position) => (bits & BitOf(position)) != 0).Select(node => node.Address)];
    }

    private static ulong BitOf(int position) => position < 64 ? 1UL << position : 0;
}

/// <summary>A node in a coordinator's list. With this, the list serves a <see cref="ReplicaSet"/> uncopied.</summary>
internal interface IReplicaNode
{
    string Address { get; }
}
