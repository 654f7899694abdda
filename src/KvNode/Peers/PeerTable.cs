using System.Collections.Immutable;
using KvNode.Logging;

namespace KvNode.Peers;

/// <summary>
/// The current ring, and what is known of each of its nodes, this one included. Safe to use from all threads. The ring
/// can change between two reads, so a caller that needs a consistent view reads it once.
/// </summary>
public sealed class PeerTable
{
    private readonly Func<RingMember, Peer> _peers;

    /// <summary>Includes former members, for requests that still use an earlier ring.</summary>
    private readonly Peer?[] _byOrdinal = new Peer?[HashRing.MaxMembers];

    private volatile Table _current;

    /// <param name="ring">The initial ring.</param>
    /// <param name="peers">Called once for each member.</param>
    public PeerTable(HashRing ring, RingMember self, Func<RingMember, Peer> peers)
    {
        _peers = peers;
        Self = _byOrdinal[self.Ordinal] = Create(self);
        _current = TableOf(ring);
    }

    /// <summary>Raised after a change of the ring, and with each <see cref="Peer.Changed"/>.</summary>
    internal event Action? Changed;

    public Peer Self { get; }

    public HashRing Ring => _current.Ring;

    /// <summary>Includes the nodes that are joining or departing.</summary>
    public ImmutableArray<Peer> Others => _current.Others;

    internal ReleaseGate Gate { get; } = new();

    internal PeerProfiles Profiles { get; } = new();

    internal FollowerLag FollowerLag { get; init; } = new(TimeProvider.System);

    /// <summary>Takes the transactions that peers forward to this node; null until transactions have started.</summary>
    internal IActorRef? ForwardTarget { get; set; }

    /// <summary>Whether this node asks no other, since none has answered it since its start.</summary>
    internal Func<bool> HasHeardNoPeer { get; init; } = static () => false;

    public Peer this[RingMember member] => _byOrdinal[member.Ordinal]!;

    /// <summary>
    /// The peer at this address, other than this node; null when there is none. Akka writes hosts in lower case.
    /// </summary>
    public Peer? FindOther(string address)
    {
        foreach (var peer in Others)
        {
            if (peer.Member.Address.Equals(address, StringComparison.OrdinalIgnoreCase))
                return peer;
        }

        return null;
    }

    /// <summary>Makes this the current ring. Only one thread may call it at a time.</summary>
    internal void Follow(HashRing ring)
    {
        if (ring.Former is not null)
            RarePaths.Note(RarePath.MoveSwitched);
        else if (ring.IsMoving || Ring.IsMoving)
            RarePaths.Note(ring.IsMoving ? RarePath.MoveBegun : RarePath.MoveEnded);
        _current = TableOf(ring);
        Changed?.Invoke();
    }

    private Peer Create(RingMember member)
    {
        var peer = _peers(member);
        peer.Changed += () => Changed?.Invoke();
        return peer;
    }

    private Table TableOf(HashRing ring)
    {
        // Two joining nodes may have picked the same ordinal, and one has lost it.
        foreach (var member in ring.Nodes.Where(node => _byOrdinal[node.Ordinal]?.Member.Address != node.Address))
            _byOrdinal[member.Ordinal] = Create(member);
        var others = ring.Nodes.Where(member => member.Address != Self.Member.Address);
        return new Table(ring, [.. others.Select(member => this[member])]);
    }

    private sealed record Table(HashRing Ring, ImmutableArray<Peer> Others);
}
