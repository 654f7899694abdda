namespace KvNode.Ring;

/// <summary>A node and its permanent ordinal, which is part of every version that the node stamps.</summary>
/// <param name="Ordinal">0 to 1,023.</param>
/// <param name="Address">As in <see cref="RingMember"/>.</param>
/// <param name="Status">In a merge, the later status wins.</param>
/// <param name="First">The node's first incarnation; 0 = it has never started.</param>
/// <param name="Incarnation">The node's present incarnation. Each new data folder gets a greater one.</param>
public sealed record RingNode(int Ordinal, string Address, RingStatus Status, long First, long Incarnation)
{
    /// <inheritdoc cref="RingMember.PlacedAs"/>
    public string PlacedAs { get; init; } = Address;

    /// <summary>The node has started with a new data folder since its first start in the ring.</summary>
    public bool HasLostData => Incarnation != First;

    /// <summary>How often an operator has turned the node towards or away from the ring.</summary>
    public int Turns { get; init; }

    /// <summary>An operator has declared that the node will never answer again.</summary>
    public bool IsDead { get; init; }

    /// <summary>Whether the node is to be a member once all moves are over.</summary>
    public bool IsWanted => Turns % 2 == 0 && !IsDead && Status < RingStatus.Departing;

    /// <summary>The last incarnation for which an operator has given up what no intact copy is left of.</summary>
    internal long AcceptedLoss { get; init; }

    internal NodeZones Zones { get; init; }

    /// <summary>Its <see cref="ZonePlace.Name"/> as a member of a zoned ring.</summary>
    internal string Place => Zones.Place ?? Address;

    /// <summary>Whether requests use the node, dead or alive.</summary>
    internal bool IsMember => Status is RingStatus.Arriving or RingStatus.Up;

    /// <summary>Whether the node is yet to become a member.</summary>
    internal bool IsJoiner => Status == RingStatus.Joining && IsWanted;

    internal RingMember Member => new(Address, Ordinal) { PlacedAs = PlacedAs };

    /// <summary>Merges two records of one ordinal: commutative, associative, idempotent.</summary>
    public RingNode Merge(RingNode other)
    {
        if (Address == other.Address)
            return MergeSame(other);
        // Two nodes have picked one ordinal. At most one of them is past joining, which takes all nodes' consent.
        return (Status == other.Status ? IsBefore(Address, other.Address) : Status > other.Status) ? this : other;
    }

    /// <summary>The node has begun with a new data folder.</summary>
    public RingNode Renew(long incarnation) =>
        this with { First = First == 0 ? incarnation : First, Incarnation = incarnation };

    public RingNode Turn(bool isWanted) => (Turns % 2 == 0) == isWanted ? this : this with { Turns = Turns + 1 };

    /// <summary>
    /// Dates the new incarnation by the clock. One that is behind still adds its milliseconds: a node that starts twice
    /// on one copy of its folder would otherwise take the same incarnation twice, and its peers would miss a loss.
    /// </summary>
    /// <remarks>
    /// Two such starts still agree once in 1,000. A wider range would date the incarnation in the future, where it
    /// hides a later folder from <see cref="RingLineage.IsSuperseded"/>.
    /// </remarks>
    /// <param name="now">In Unix milliseconds.</param>
    internal RingNode RenewAt(long now) => Renew(now > Incarnation ? now : Incarnation + 1 + (now % 1000));

    internal RingNode Wanting(CountedZone zone) => this with { Zones = Zones with { Wanted = zone } };

    internal ZonePlace? PlaceIn(string? zone) => zone is null ? null : new ZonePlace(zone, Place);

    private RingNode MergeSame(RingNode other) => this with
    {
        Turns = Math.Max(Turns, other.Turns),
        IsDead = IsDead || other.IsDead,
        AcceptedLoss = Math.Max(AcceptedLoss, other.AcceptedLoss),
        Zones = Zones.Merge(other.Zones),
        Status = Status > other.Status ? Status : other.Status,
        First = First == 0 || other.First == 0 ? Math.Max(First, other.First) : Math.Min(First, other.First),
        Incarnation = Math.Max(Incarnation, other.Incarnation),
        PlacedAs = PlacedAs == Address || (other.PlacedAs != Address && IsBefore(other.PlacedAs, PlacedAs))
            ? other.PlacedAs
            : PlacedAs,
    };

    private static bool IsBefore(string one, string other) => string.CompareOrdinal(one, other) < 0;
}
