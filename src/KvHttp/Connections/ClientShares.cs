namespace KvHttp.Connections;

/// <summary>What each client holds of a limited thing, and who holds the most. Not thread-safe.</summary>
internal sealed class ClientShares<T>
    where T : notnull
{
    private readonly Dictionary<T, (Share Share, LinkedListNode<T> Node)> _places = [];
    private readonly Dictionary<string, Share> _shares = [];

    private readonly SortedSet<Share> _bySize = new(Comparer<Share>.Create(static (left, right) =>
        left.Count == right.Count ? string.CompareOrdinal(left.Client, right.Client) : left.Count - right.Count));

    public int Count => _places.Count;

    public IEnumerable<T> All => _places.Keys;

    /// <summary>Null if nobody holds anything.</summary>
    public Share? Largest => _bySize.Max;

    public int CountOf(string client) => _shares.GetValueOrDefault(client)?.Count ?? 0;

    public string ClientOf(T item) => _places[item].Share.Client;

    /// <summary>The margin keeps two clients from taking from each other in turn.</summary>
    public bool HasFarMore(string client, string other) => CountOf(client) / 2 > CountOf(other);

    public void Add(string client, T item)
    {
        if (_shares.TryGetValue(client, out var share))
            _bySize.Remove(share);
        else
            _shares[client] = share = new Share(client);
        _places.Add(item, (share, share.Items.AddLast(item)));
        _bySize.Add(share);
    }

    /// <summary>Does nothing for an item that is not held.</summary>
    public void Remove(T item)
    {
        if (!_places.Remove(item, out var place))
            return;
        _bySize.Remove(place.Share);
        place.Share.Items.Remove(place.Node);
        if (place.Share.Count > 0)
            _bySize.Add(place.Share);
        else
            _shares.Remove(place.Share.Client);
    }

    internal sealed class Share(string client)
    {
        public string Client => client;

        /// <summary>In the order of their arrival. Callers may reorder them, but neither add nor remove any.</summary>
        public LinkedList<T> Items { get; } = [];

        public int Count => Items.Count;
    }
}
