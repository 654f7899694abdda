namespace KvNode.Ring;

/// <summary>A node's zone in each placement of a <see cref="RingMove"/>. The default is a node without one.</summary>
/// <param name="Wanted">Without a name, the node stays in its serving zone.</param>
/// <param name="Serving">The zone that requests use.</param>
/// <param name="Former">The zone before the switch while the owners catch up; else the serving one.</param>
/// <param name="Place">The <see cref="ZonePlace.Name"/>, set as the node joins; null = its address.</param>
internal readonly record struct NodeZones(CountedZone Wanted, CountedZone Serving, CountedZone Former, string? Place)
{
    /// <summary>The zone once all moves are over, if zones <see cref="RingZones.AreWanted"/>.</summary>
    public string? Target => Wanted.Name ?? Serving.Name;

    public bool IsSwitched => Serving != Former;

    /// <summary>Wishes count too: what a cancelled move has copied must be cleaned up.</summary>
    public long Changes => (long)Wanted.Count + Serving.Count + Former.Count;

    /// <summary>Ends the copying stage.</summary>
    public NodeZones Switch(string zone, string? place) =>
        this with { Serving = Serving.ChangedTo(zone), Place = place };

    /// <summary>Ends the stage in which the owners catch up.</summary>
    public NodeZones Settle() => this with { Former = Serving };

    /// <summary>Commutative, associative and idempotent.</summary>
    public NodeZones Merge(NodeZones other) => new(
        Wanted.Merge(other.Wanted), Serving.Merge(other.Serving), Former.Merge(other.Former),
        string.CompareOrdinal(Place, other.Place) >= 0 ? Place : other.Place);
}
