namespace KvNode.Restore;

/// <summary>The part of its ring that a backup holds.</summary>
/// <param name="Members">While a move catches up, those from before its switch.</param>
/// <param name="Copies">Of each key on those members, as in <see cref="RingCopies"/>.</param>
/// <param name="Partitions">Those that the node owned, and had whole.</param>
/// <param name="NewMembers">The members after the switch; null unless a move was catching up.</param>
internal sealed record BackupShare(
    IReadOnlyList<string> Members, int Copies, IReadOnlyList<int> Partitions, IReadOnlyList<string>? NewMembers)
{
    /// <summary>One for each of the members; null if they had no zones.</summary>
    public IReadOnlyList<ZonePlace>? Places { get; init; }

    /// <summary>The number of owners of each partition.</summary>
    internal int Owners => Math.Min(Copies, Members.Count);

    /// <param name="isWhole">Whether the node has all that it acknowledged in a partition.</param>
    /// <returns>Null while the ring does not hold its number of copies.</returns>
    public static BackupShare? Of(HashRing ring, RingMember self, Func<int, bool> isWhole)
    {
        var placement = ring.Former ?? ring;
        return placement.Copies is { } copies
            ? new BackupShare(
                AddressesIn(placement), copies, [.. RingShares.OwnedBy(self, placement, copies).Where(isWhole)],
                ring.Former is null ? null : AddressesIn(ring))
            {
                Places = placement.IsZoned ? placement.Layout.Places : null,
            }
            : null;
    }

    /// <summary>Computes where the members held their keys.</summary>
    public HashRing Placement() => Places is null
        ? HashRing.Of(Members)
        : HashRing.Of(new RingLayout([.. Members.Select((node, index) => new RingMember(node, index))], [.. Places]));

    /// <summary>Leaves out the partitions that the node gave up while the backup ran.</summary>
    public BackupShare KeptUntil(BackupShare? later) =>
        this with { Partitions = [.. Partitions.Intersect(later?.Partitions ?? [])] };

    private static string[] AddressesIn(HashRing placement) => [.. placement.Members.Select(node => node.Address)];
}
