namespace KvSimulation.Invariants;

/// <summary>
/// Who owns each partition, by the records in the ring file of a disk. Of the store's code it uses only the file's
/// parser and the placement function, so a node that misreads its ring cannot mislead the checkers too.
/// </summary>
internal sealed class Placement
{
    private readonly RingState _state;
    private readonly OwnerLists _owners;
    private readonly OwnerLists? _formerOwners;

    /// <param name="known">The lists that are computed already, by their names. It gets the new ones.</param>
    public Placement(string text, Dictionary<string, OwnerLists> known)
    {
        _state = RingText.Read(text);
        _owners = ListsOf(node => node.Status is RingStatus.Arriving or RingStatus.Up, zones => zones.Serving);
        _formerOwners = IsSwitched
            ? ListsOf(node => node.Status is RingStatus.Up or RingStatus.Departing, zones => zones.Former)
            : null;
        var switches = ((_state.Header.Copies?.Step ?? 0) + 1) / 2;
        Era = $"{_owners.Name} {switches} " + string.Join(' ',
            from node in _state.Nodes
            where node.Status != RingStatus.Joining
            select $"{node.Ordinal}/{node.Zones.Serving.Count}/{LossOf(node)}");

        OwnerLists ListsOf(Func<RingNode, bool> owns, Func<NodeZones, CountedZone> zoneOf)
        {
            var lists = new OwnerLists([.. Present.Where(owns).DefaultIfEmpty(_state.Nodes[0])], zoneOf);
            return known.TryAdd(lists.Name, lists) ? lists : known[lists.Name];
        }
    }

    /// <summary>
    /// Answers may form a quorum only within one era. It ends when the owners or the number of copies switch, and when
    /// a node loses its data.
    /// </summary>
    public string Era { get; }

    /// <summary>What a request names as its ring.</summary>
    public ulong Version => _state.Version;

    public ulong Id => _state.Id;

    /// <summary>Null while the ring does not hold that number.</summary>
    public int? Copies => _state.Header.Copies?.Current;

    /// <summary>The number of copies before the switch, during a catch-up.</summary>
    public int? FormerCopies => _state.Header.Copies?.Former;

    public bool IsCatchingUp => _formerOwners is not null;

    private bool IsSwitched => _state.Header.Copies?.Step % 2 == 1 || _state.Nodes.Any(node =>
        node.Status is RingStatus.Arriving or RingStatus.Departing || node.Zones.Serving != node.Zones.Former);

    /// <summary>Of the nodes that have had one address, the one that has come furthest without being gone.</summary>
    private IEnumerable<RingNode> Present => _state.Nodes
        .Where(node => node is not ({ Status: RingStatus.Removed } or { Status: RingStatus.Joining, IsDead: true }))
        .OrderByDescending(node => node.Status).DistinctBy(node => node.Address);

    /// <returns>Addresses; all members if there are fewer than the copies.</returns>
    public string[] Owners(int partition, int copies) => _owners.Of(partition, copies);

    /// <returns>None outside a catch-up.</returns>
    public string[] FormerOwners(int partition, int copies) => _formerOwners?.Of(partition, copies) ?? [];

    public bool IsDead(string address) => Present.Any(node => node.Address == address && node.IsDead);

    /// <summary>The incarnation with which the node last lost its data; 0 = it never has.</summary>
    public long LossOf(string address) =>
        Present.FirstOrDefault(node => node.Address == address) is { } node ? LossOf(node) : 0;

    private static long LossOf(RingNode node) => node.Incarnation == node.First ? 0 : node.Incarnation;
}
