namespace KvSimulation.Invariants;

/// <summary>The placement function, applied to some nodes in their zones.</summary>
internal sealed class OwnerLists
{
    private readonly RingLayout _layout;
    private readonly Dictionary<int, string[][]> _byCopies = [];

    public OwnerLists(IReadOnlyList<RingNode> nodes, Func<NodeZones, CountedZone> zoneOf)
    {
        var sorted = nodes.OrderBy(node => node.PlacedAs, StringComparer.Ordinal).ToList();
        var isZoned = sorted.TrueForAll(node => zoneOf(node.Zones).Name is not null);
        var places = sorted.Where(_ => isZoned)
            .Select(node => new ZonePlace(zoneOf(node.Zones).Name!, node.Zones.Place ?? node.Address));
        _layout = new RingLayout([.. sorted.Select(node => node.Member)], [.. places]);
        Name = string.Join(' ', sorted.Select(node => $"{node.Address}={node.PlacedAs}")) + string.Concat(places);
    }

    /// <summary>Lists with one name are equal.</summary>
    public string Name { get; }

    /// <inheritdoc cref="Placement.Owners"/>
    public string[] Of(int partition, int copies)
    {
        copies = Math.Min(copies, _layout.Members.Length);
        if (!_byCopies.TryGetValue(copies, out var lists))
        {
            _byCopies[copies] = lists =
                Array.ConvertAll(_layout.Lists(copies), owners => Array.ConvertAll(owners, owner => owner.Address));
        }

        return lists[partition];
    }
}
