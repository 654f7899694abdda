using System.Collections.Immutable;
using System.Text;
using KvMessages;

namespace KvNode.Ring;

/// <summary>
/// The ring's membership as one node knows it. Nodes gossip and merge it. Merging is commutative, associative,
/// idempotent and monotonic, so all nodes converge, in whatever order messages arrive. Immutable;
/// <see cref="HashRing"/> derives the placement of keys from it.
/// </summary>
public sealed class RingState
{
    private readonly string _text;

    internal RingState(ulong id, int founders, ImmutableArray<RingNode> nodes)
    {
        (Id, Founders, Nodes) = (id, founders, nodes);
        _text = RingText.Write(Id, Founders, Nodes);
        // 0 stands for no ring at all.
        Version = Math.Max(1, HashOf(_text));
    }

    /// <summary>The hash of the first members. Rings with different first members are unrelated.</summary>
    public ulong Id { get; }

    /// <summary>The number of first members, which hold the ordinals below this number.</summary>
    public int Founders { get; }

    /// <summary>By ordinal.</summary>
    public ImmutableArray<RingNode> Nodes { get; }

    /// <summary>Whether anybody has asked to add or remove a member since the ring began.</summary>
    public bool HasChanged => Changes > 0;

    /// <summary>Grows with every step of a change of the members.</summary>
    public long Changes => Nodes.Sum(node => (long)node.Turns + (node.IsDead ? 1 : 0)
        + (node.Ordinal < Founders ? node.Status - RingStatus.Up : (int)node.Status + 1));

    /// <summary>
    /// Grows whenever replicas' earlier answers stop counting: when requests switch to other members, and when a node
    /// has lost its data.
    /// </summary>
    public long Era => Nodes.Where(node => node.Status != RingStatus.Joining).Sum(node =>
        (node.Ordinal < Founders ? 0 : 1) + (node.Status > RingStatus.Up ? 1 : 0)
        + (node.HasLostData ? node.Incarnation : 0));

    /// <summary>The hash of the whole state; never 0.</summary>
    public ulong Version { get; }

    /// <summary>
    /// The nodes that serve requests, sorted by address. If all were removed, the lowest ordinal remains.
    /// </summary>
    public ImmutableArray<RingMember> Members =>
        MembersWhere(node => node.Status is RingStatus.Arriving or RingStatus.Up) is { IsEmpty: false } members
            ? members
            : [Nodes[0].Member];

    /// <summary>One record for each address that is not gone for good.</summary>
    internal IEnumerable<RingNode> Present => Nodes
        .Where(node => node is not ({ Status: RingStatus.Removed } or { Status: RingStatus.Joining, IsDead: true }))
        .OrderByDescending(node => node.Status).DistinctBy(node => node.Address);

    /// <summary>The ring of its first members; the order does not matter.</summary>
    /// <exception cref="ArgumentException">No member, one twice, or more than
    /// <see cref="HashRing.MaxMembers"/>.</exception>
    public static RingState Of(params IEnumerable<string> addresses)
    {
        var members = HashRing.FirstMembers(addresses);
        return new RingState(
            IdOf(members.Select(member => member.Address)), members.Length,
            [.. members.Select(member => new RingNode(member.Ordinal, member.Address, RingStatus.Up, 0, 0))]);
    }

    /// <summary>The record of the node at this address, even a joining one; null when there is none.</summary>
    public RingNode? Find(string address)
    {
        var canonical = NodeAddress.Canonical(address);
        return Present.FirstOrDefault(node => node.Address == canonical);
    }

    /// <summary>Why this state and another one must not be merged; null when they may.</summary>
    public string? WhyForeign(RingState other)
    {
        if (Id != other.Id || Founders != other.Founders)
            return $"its ring began with {Beginning(other)}, this node's with {Beginning(this)}";
        return Nodes.Join(
            other.Nodes, node => node.Ordinal, node => node.Ordinal,
            (mine, its) => mine.Address == its.Address
                    || mine.Status == RingStatus.Joining || its.Status == RingStatus.Joining
                ? null
                : $"its ring has {its.Address} as number {its.Ordinal}, this node's has {mine.Address}")
            .FirstOrDefault(reason => reason is not null);
    }

    /// <summary>Combines two states of the same ring (<see cref="WhyForeign"/>).</summary>
    public RingState Merge(RingState other) => Version == other.Version
        ? this
        : With(Nodes.Concat(other.Nodes).GroupBy(node => node.Ordinal)
            .Select(same => same.Aggregate((one, two) => one.Merge(two))));

    /// <summary>True when the other one would add nothing.</summary>
    public bool Includes(RingState other) => Merge(other).Version == Version;

    /// <summary>A copy in which this node is added, or replaces the one with the same ordinal.</summary>
    public RingState With(RingNode node) => With(Nodes.Where(other => other.Ordinal != node.Ordinal).Append(node));

    /// <summary>The text that nodes send and save: see <see cref="RingText"/>.</summary>
    public override string ToString() => _text;

    /// <summary>The id of the ring that began with these nodes.</summary>
    internal static ulong IdOf(IEnumerable<string> founders) =>
        HashOf(string.Join('\n', founders.Order(StringComparer.Ordinal)));

    internal ImmutableArray<RingMember> MembersWhere(Func<RingNode, bool> condition) =>
    [
        .. Present.Where(condition).OrderBy(node => node.PlacedAs, StringComparer.Ordinal).Select(node => node.Member),
    ];

    /// <summary>A copy in which every record is changed.</summary>
    internal RingState WithEach(Func<RingNode, RingNode> change) => With(Nodes.Select(change));

    private static string Beginning(RingState state) =>
        string.Join(", ", state.Nodes.Take(state.Founders).Select(node => node.Address));

    private static ulong HashOf(string text) => XxHash64.Hash(Encoding.UTF8.GetBytes(text));

    private RingState With(IEnumerable<RingNode> nodes) =>
        new(Id, Founders, [.. nodes.OrderBy(node => node.Ordinal)]);
}
