namespace KvNode.Peers.Links;

/// <summary>The requests that a <see cref="PeerLink"/> has sent, and whose answers it awaits.</summary>
internal sealed class OpenAsks
{
    private static readonly TimeSpan SearchInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<uint, OpenAsk> _open = [];
    private TimeSpan _searchedAt;

    public IEnumerable<IActorRef> Askers => _open.Values.Select(ask => ask.Asker);

    public bool HoldsValues => _open.Values.Any(ask => ask.LargeWrite is not null);

    public void Add(uint number, OpenAsk ask) => _open[number] = ask;

    public OpenAsk? Take(uint number) => _open.Remove(number, out var ask) ? ask : null;

    /// <summary>Forgets expired requests, which replicas drop without an answer.</summary>
    public void ForgetLate(TimeSpan now)
    {
        if (now - _searchedAt < SearchInterval)
            return;
        _searchedAt = now;
        foreach (var (number, ask) in _open)
        {
            if (ask.Until < now)
                _open.Remove(number);
        }
    }
}

/// <param name="LargeWrite">The request, if the peer may lack the memory for it.</param>
internal readonly record struct OpenAsk(IActorRef Asker, TimeSpan Until, WriteReplica? LargeWrite);
