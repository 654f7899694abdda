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
    private readonly Dictionary<ConnectionSlot, LinkedListNode<ConnectionSlot>> _places = [];
    private readonly ClientShares<ConnectionSlot> _shares = new();

    public void Add(ConnectionSlot slot)
    {
        _places.Add(slot, _all.AddLast(slot));
        _shares.Add(slot.Client, slot);
    }

    public void Remove(ConnectionSlot slot)
    {
        if (_places.Remove(slot, out var place))
            _all.Remove(place);
        _shares.Remove(slot);
    }

    /// <summary>
    /// The connection that gives way to a new one of this client: an idle one, or else one of a client that has far
    /// more. A flood takes none from a client that has far fewer.
    /// </summary>
    /// <returns>Null if the new connection must be refused.</returns>
    public ConnectionSlot? ChooseFor(string client)
    {
        if (_shares.Largest is not { } largest)
            return null;
        var ofLargest = LongestIdle(largest.Items, static _ => true)!;
        if (ofLargest.IsIdleFor(MinIdle))
            return ofLargest;
        var isFlood = _shares.CountOf(client) >= maxConnections / FloodDivisor;
        var ofAny = LongestIdle(_all, slot => !isFlood || !_shares.HasFarMore(client, _shares.ClientOf(slot)));
        if (ofAny?.IsIdleFor(MinIdle) == true)
            return ofAny;
        return _shares.HasFarMore(largest.Client, client) ? ofLargest : null;
    }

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
}
