namespace KvHttp.Connections;

/// <summary>
/// The connections that may have to make room, by client. Chooses one in a time that does not grow with their number.
/// Not thread-safe.
/// </summary>
internal sealed class ConnectionShares(int maxConnections)
{
    /// <summary>A search looks at this many connections, and the next one goes on from there.</summary>
    private const int Sample = 128;

    /// <summary>A client with less than this part of the limit is no flood, however little the others have.</summary>
    private const int FloodDivisor = 16;

    /// <summary>A connection that was used more recently may have its next request under way.</summary>
    public static readonly TimeSpan MinIdle = TimeSpan.FromSeconds(1);

    private readonly LinkedList<ConnectionSlot> _all = [];
    private readonly Dictionary<ConnectionSlot, Place> _places = [];
    private readonly Dictionary<string, Share> _shares = [];

    private readonly SortedSet<Share> _bySize = new(Comparer<Share>.Create(static (left, right) =>
        left.Count == right.Count ? string.CompareOrdinal(left.Client, right.Client) : left.Count - right.Count));

    public void Add(ConnectionSlot slot)
    {
        var client = slot.Client;
        if (_shares.TryGetValue(client, out var share))
            _bySize.Remove(share);
        else
            _shares[client] = share = new Share(client);
        _places.Add(slot, new Place(share, share.Slots.AddLast(slot), _all.AddLast(slot)));
        _bySize.Add(share);
    }

    public void Remove(ConnectionSlot slot)
    {
        if (!_places.Remove(slot, out var place))
            return;
        _all.Remove(place.InAll);
        _bySize.Remove(place.Share);
        place.Share.Slots.Remove(place.InShare);
        if (place.Share.Count > 0)
            _bySize.Add(place.Share);
        else
            _shares.Remove(place.Share.Client);
    }

    /// <summary>
    /// The connection that gives way to a new one of this client: an idle one, or else one of a client that has far
    /// more. A flood takes none from a client that has far fewer.
    /// </summary>
    /// <returns>Null if the new connection must be refused.</returns>
    public ConnectionSlot? ChooseFor(string client)
    {
        if (_bySize.Max is not { } largest)
            return null;
        var ofLargest = LongestIdle(largest.Slots, static _ => true)!;
        if (ofLargest.IsIdleFor(MinIdle))
            return ofLargest;
        var own = _shares.GetValueOrDefault(client)?.Count ?? 0;
        var isFlood = own >= maxConnections / FloodDivisor;
        var ofAny = LongestIdle(_all, slot => !isFlood || !IsFarMore(own, _places[slot].Share.Count));
        if (ofAny?.IsIdleFor(MinIdle) == true)
            return ofAny;
        return IsFarMore(largest.Count, own) ? ofLargest : null;
    }

    /// <summary>The margin keeps two clients from taking connections from each other in turn.</summary>
    private static bool IsFarMore(int count, int other) => count / 2 > other;

    private static ConnectionSlot? LongestIdle(LinkedList<ConnectionSlot> slots, Predicate<ConnectionSlot> mayGo)
    {
        ConnectionSlot? longest = null;
        for (var left = Math.Min(Sample, slots.Count); left > 0; left--)
        {
            var next = slots.First!;
            slots.RemoveFirst();
            slots.AddLast(next);
            if ((longest is null || next.Value.IdleSince < longest.IdleSince) && mayGo(next.Value))
                longest = next.Value;
        }

        return longest;
    }

    private readonly record struct Place(
        Share Share, LinkedListNode<ConnectionSlot> InShare, LinkedListNode<ConnectionSlot> InAll);

    private sealed class Share(string client)
    {
        public string Client => client;

        public LinkedList<ConnectionSlot> Slots { get; } = [];

        public int Count => Slots.Count;
    }
}
