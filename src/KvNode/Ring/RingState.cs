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

    /// <summary>Whether members were added or removed since the ring began.</summary>
    public bool HasChanged => Nodes.Length > Founders || Nodes.Any(node => node.Status == RingStatus.Removed);

    /// <summary>The hash of the whole state; never 0.</summary>
    public ulong Version { get; }

    /// <summary>
    /// Sorted by address. A node that two members added concurrently owns both ordinals, and appears with the lower
    /// one. If every node was removed, the one with the lowest ordinal remains.
    /// </summary>
    public ImmutableArray<RingMember> Members
    {
        get
        {
            var nodes = Nodes.Any(node => node.Status == RingStatus.Up)
                ? Nodes.Where(node => node.Status == RingStatus.Up)
                : Nodes.Take(1);
            return
            [
                .. nodes.DistinctBy(node => node.Address).OrderBy(node => node.PlacedAs, StringComparer.Ordinal)
                    .Select(node => new RingMember(node.Address, node.Ordinal) { PlacedAs = node.PlacedAs }),
            ];
        }
    }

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

    /// <summary>The record of the member at this address; null when there is no such member.</summary>
    public RingNode? Find(string address)
    {
        foreach (var member in Members)
        {
            if (member.Address == address)
                return Nodes.First(node => node.Ordinal == member.Ordinal);
        }

        return NodeAddress.Canonical(address) is var canonical && canonical != address ? Find(canonical) : null;
    }

    /// <summary>Why this state and another one must not be merged; null when they may.</summary>
    public string? WhyForeign(RingState other)
    {
        if (Id != other.Id || Founders != other.Founders)
            return $"its ring began with {Beginning(other)}, this node's with {Beginning(this)}";
        return Nodes.Join(
            other.Nodes, node => node.Ordinal, node => node.Ordinal,
            (mine, its) => mine.Address == its.Address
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

    private static string Beginning(RingState state) =>
        string.Join(", ", state.Nodes.Take(state.Founders).Select(node => node.Address));

    private static ulong HashOf(string text) => XxHash64.Hash(Encoding.UTF8.GetBytes(text));

    private RingState With(IEnumerable<RingNode> nodes) =>
        new(Id, Founders, [.. nodes.OrderBy(node => node.Ordinal)]);
}
