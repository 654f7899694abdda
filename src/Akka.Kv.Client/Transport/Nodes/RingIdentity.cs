using System.Diagnostics.CodeAnalysis;

namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// Keeps a client on one ring, by the name that nodes give in <c>Kv-Ring</c>. Requests carry that name, and nodes of
/// other rings refuse them. The client moves only when all its live URLs have led to one other ring for a while.
/// </summary>
/// <param name="timeout">That of a call. A shorter outage of a URL may be a restart.</param>
/// <param name="moved">Gets the old name and the new one.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer.")]
internal sealed class RingIdentity(int urls, TimeSpan timeout, bool mayMove, Action<string, string> moved)
{
    public const string Header = "Kv-Ring";

    /// <summary>The name of a ring whose first members have not all started.</summary>
    public const string Unnamed = "none";

    /// <summary>Too many in a row for a balancer that still has the client's ring, and picks by chance.</summary>
    private const int AnswersBeforeMoving = 48;

    private static readonly TimeSpan BeforeMoving = TimeSpan.FromSeconds(1);

    /// <summary>A ring that reappears may share a balancer with the other, and the client must not alternate.</summary>
    private static readonly TimeSpan BeforeReturning = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<Node, string> _heard = [];
    private readonly Dictionary<Node, TimeSpan> _silentSince = [];
    private readonly HashSet<string> _left = [];
    private volatile Successor? _successor;
    private volatile CancellationTokenSource _stay = new();
    private volatile string? _name;

    /// <summary>Null until a node has named its ring.</summary>
    public string? Name => _name;

    /// <summary>Cancelled when the client moves from its present ring to another.</summary>
    public CancellationToken Leaving => _stay.Token;

    /// <summary>Whether all live URLs have last led to one other ring.</summary>
    public bool HasSuccessor => _successor is not null;

    /// <summary>Chooses the ring, unless one is chosen.</summary>
    public void Offer(string name)
    {
        if (_name is null && name != Unnamed)
            Interlocked.CompareExchange(ref _name, name, null);
    }

    /// <summary>A request to this URL has got no node's answer.</summary>
    public void Missed(Node node, TimeSpan now)
    {
        lock (_gate)
            _silentSince.TryAdd(node, now);
    }

    /// <returns>Null, or why an answer with this name must not be used.</returns>
    public string? Hear(Node node, string name, TimeSpan now)
    {
        string own;
        CancellationTokenSource? ended = null;
        lock (_gate)
        {
            _heard[node] = name;
            _silentSince.Remove(node);
            own = _name ?? name;
            var isSuccessor = own != name && mayMove && IsOnlyRing(name, now);
            _successor = !isSuccessor ? null
                : _successor?.Name == name ? _successor with { Answers = _successor.Answers + 1 }
                : new(name, now, Answers: 1);
            if (_successor is { Answers: >= AnswersBeforeMoving, Since: var since }
                && now - since >= (_left.Contains(name) ? BeforeReturning : BeforeMoving))
            {
                _left.Add(own);
                ended = _stay;
                _stay = new();
                _successor = null;
                _name = name == Unnamed ? null : name;
            }
        }

        if (ended is not null)
        {
            ended.Cancel();
            moved(own, name);
        }

        return own == name
            ? null
            : $"{node} belongs to another ring ({name}); this client uses the ring {own}. "
                + (mayMove
                    ? "The client changes rings only once most of its URLs lead to the new one, and no other answers."
                    : "Check the URL. To use that ring, restart this program, or turn on its client's FollowNewRing.");
    }

    private bool IsOnlyRing(string name, TimeSpan now)
    {
        var leading = _heard.Count(heard => heard.Value == name);
        var dead = _silentSince.Count(silent =>
            !_heard.TryGetValue(silent.Key, out var last) || (last != name && now - silent.Value >= timeout));
        // A stray URL must not draw the client away just because its own ring is down.
        return leading + dead == urls && leading * 2 > _heard.Count;
    }

    private sealed record Successor(string Name, TimeSpan Since, int Answers);
}
