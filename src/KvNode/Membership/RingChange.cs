using System.Text;

namespace KvNode.Membership;

/// <summary>
/// Asks a <see cref="RingGossiper"/> to change the ring. The answer is <see cref="RingChanged"/> once the change is
/// saved, or a <see cref="Status.Failure"/>, in which case no node uses it. The nodes then move the data
/// by themselves.
/// </summary>
internal abstract record RingChange
{
    /// <param name="ring">The ring as this node knows it.</param>
    /// <param name="self">The node that makes the change.</param>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <exception cref="InvalidOperationException">This cannot be done, or not by this node.</exception>
    public abstract RingState ApplyTo(RingState ring, RingNode self, long now);

    /// <summary>
    /// Changes every record of the address that has not been removed. Throws if no node would remain in the ring.
    /// </summary>
    protected static RingState Change(RingState ring, string address, Func<RingNode, RingNode> change)
    {
        var found = ring.Find(address) ?? throw new InvalidOperationException($"{address} is not in the ring");
        var changed = ring.WithEach(
            node => node.Address == found.Address && node.Status != RingStatus.Removed ? change(node) : node);
        return changed.Present.Any(node => node.IsWanted)
            ? changed
            : throw new InvalidOperationException($"{found.Address} is the last node of the ring");
    }
}

/// <summary>Takes a node into the ring, or keeps one that was to leave.</summary>
internal sealed record TakeIn(string Address) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) => ApplyTo(ring);

    /// <exception cref="InvalidOperationException">The node cannot join.</exception>
    public RingState ApplyTo(RingState ring)
    {
        var address = NodeAddress.Parse(Address)
            ?? throw new InvalidOperationException($"'{Address}' is not a node address; expected host:port");
        return ring.Find(address) switch
        {
            null => ring.With(new RingNode(FreeOrdinal(ring, address), address, RingStatus.Joining, 0, 0)),
            { IsDead: true } or { Status: RingStatus.Departing } =>
                throw new InvalidOperationException($"{address} can join again once it has left the ring"),
            _ => Change(ring, address, node => node.Turn(isWanted: true)),
        };
    }

    /// <summary>Starts at the address's hash, so that nodes that join at once rarely pick the same ordinal.</summary>
    private static int FreeOrdinal(RingState ring, string address)
    {
        var start = (int)(XxHash64.Hash(Encoding.UTF8.GetBytes(address)) % HashRing.MaxMembers);
        var free = Enumerable.Range(start, HashRing.MaxMembers).Select(ordinal => ordinal % HashRing.MaxMembers)
            .Except(ring.Nodes.Select(node => node.Ordinal)).FirstOrDefault(-1);
        return free >= 0
            ? free
            : throw new InvalidOperationException(
                $"the ring has reached its limit of {HashRing.MaxMembers} nodes, including former members");
    }
}

/// <summary>Has a node hand over its data and leave. If it comes back, it has another ordinal.</summary>
internal sealed record TakeOut(string Address) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        Change(ring, Address, node => node.Turn(isWanted: false));
}

/// <summary>Takes a node out without its help: nothing waits for it any more. This cannot be undone.</summary>
internal sealed record DeclareDead(string Address) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        NodeAddress.Canonical(Address) == self.Address
            ? throw new InvalidOperationException($"{self.Address} is this node, and cannot declare itself dead")
            : Change(ring, Address, node => node with { IsDead = true });
}

/// <summary>
/// Replaces a node in one move. Until the successor announces its own zone, it is given that of the old node. Otherwise
/// the move would first spread a dead node's partitions over the remaining members.
/// </summary>
/// <param name="IsDead">The old node is declared dead, and hands nothing over.</param>
internal sealed record ReplaceNode(string Old, string Successor, bool IsDead) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now)
    {
        var joined = new TakeIn(Successor).ApplyTo(ring);
        var zone = RingZones.WantedOf(joined, Successor) ?? RingZones.WantedOf(joined, Old);
        RingChange exit = IsDead ? new DeclareDead(Old) : new TakeOut(Old);
        return exit.ApplyTo(RingZones.Name(joined, Successor, zone), self, now);
    }
}

/// <summary>Places the nodes in zones, by a move.</summary>
/// <param name="Zones">
/// The zone of each node by its address, both in canonical form. Once a ring has zones, joining nodes may be left out.
/// </param>
internal sealed record ApplyZones(IReadOnlyDictionary<string, string> Zones) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now)
    {
        // While the ring has no zones, joiners need a zone too. Another node may be making one of them a member at this
        // moment, and it would then be a member without a zone.
        var needsJoiners = !RingZones.AreWanted(ring);
        var missing = ring.MembersWhere(node => !Zones.ContainsKey(node.Address)
            && (node is { IsMember: true, IsDead: false } || (node.IsJoiner && needsJoiners)));
        if (!missing.IsEmpty)
        {
            throw new InvalidOperationException(
                $"no zone is known for {string.Join(", ", missing)}. Start every node with --zone");
        }

        if (Zones.Values.FirstOrDefault(zone => ZoneName.Parse(zone) != zone) is { } invalid)
            throw new InvalidOperationException($"'{invalid}' is not a zone; expected {ZoneName.Rule}, in lower case");
        return ring.Identity != 0
            ? RingZones.Apply(ring, Zones)
            : throw new InvalidOperationException(RingConsent.NoIdentityFor("zones"));
    }
}

/// <summary>
/// Withdraws the joins, leaves, and changes of zones or copies to which requests have not switched yet.
/// </summary>
internal sealed record CancelMove : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now)
    {
        var copies = ring.Header.Copies;
        var changed = RingZones.Cancel(ring).With(ring.Header with { Copies = copies?.Want(copies.Current) })
            .WithEach(node => node.IsDead || node.Status > RingStatus.Up
                ? node
                : node.Turn(isWanted: node.Status != RingStatus.Joining));
        return changed.Version != ring.Version
            ? changed
            : throw new InvalidOperationException(
                "nothing to cancel: a move past its switch and the removal of a dead node cannot be cancelled");
    }
}

/// <summary>Changes the number of copies of each key, by a move.</summary>
/// <param name="Copies">1 to <see cref="RingCopies.All"/>.</param>
internal sealed record SetCopies(int Copies) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) => ring.Header.Copies is { } copies
        ? ring.With(ring.Header with { Copies = copies.Want(Copies) })
        : throw new InvalidOperationException(RingConsent.NoIdentityFor("a change of the number of copies"));
}

/// <summary>Several changes as one move.</summary>
internal sealed record Together(IReadOnlyList<RingChange> Changes) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        Changes.Aggregate(ring, (state, change) => change.ApplyTo(state, self, now));
}

/// <summary>
/// Ends the current stage of a move. Does nothing unless the ring still has the version <paramref name="Finished"/>,
/// with which all nodes have finished the stage.
/// </summary>
internal sealed record EndStage(ulong Finished) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        ring.Version == Finished ? RingMove.Advance(ring) : ring;
}

/// <summary>
/// Gives the node that is asked a new incarnation, as if it had begun with a new data folder. Its ring may be as old as
/// its data, so it has to learn a switch again: see <see cref="SwitchRules"/>.
/// </summary>
internal sealed record Renew : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        RingMove.WithoutSwitch(ring.With(self.RenewAt(now)));
}
