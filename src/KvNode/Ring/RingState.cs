using System.Collections.Immutable;
using System.Text;
using KvMessages;

namespace KvNode.Ring;

/// <summary>
/// Who is in the ring, as one node knows it. Nodes send it to each other and merge it. Merging is commutative,
/// associative and idempotent, and nothing in it ever goes back: so all come to the same state, whatever they hear in
/// whatever order. A value; where keys belong is made of it (<see cref="HashRing"/>).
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

    /// <summary>The hash of the first members: rings that began with others have nothing in common.</summary>
    public ulong Id { get; }

    /// <summary>How many first members there were: theirs are the ordinals below that.</summary>
    public int Founders { get; }

    /// <summary>By ordinal.</summary>
    public ImmutableArray<RingNode> Nodes { get; }

    /// <summary>Members were taken in or out since it began.</summary>
    public bool HasChanged => Nodes.Length > Founders || Nodes.Any(node => node.Status == RingStatus.Removed);

    /// <summary>The hash of all of it; never 0.</summary>
    public ulong Version { get; }

    /// <summary>
    /// Sorted by address. One who was taken in twice, by two nodes at the same time, has the lesser ordinal here; both
    /// are its own. The last one to leave does not.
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

    /// <summary>The node that a member uses; null when this address is no member's.</summary>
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

    /// <summary>What both know. Only for states of one ring (<see cref="WhyForeign"/>).</summary>
    public RingState Merge(RingState other) => Version == other.Version
        ? this
        : With(Nodes.Concat(other.Nodes).GroupBy(node => node.Ordinal)
            .Select(same => same.Aggregate((one, two) => one.Merge(two))));

    /// <summary>True when the other one would add nothing.</summary>
    public bool Includes(RingState other) => Merge(other).Version == Version;

    /// <summary>With this in the place of what is known of the node, or as a new one.</summary>
    public RingState With(RingNode node) => With(Nodes.Where(other => other.Ordinal != node.Ordinal).Append(node));

    /// <summary>As nodes send and keep it: see <see cref="RingText"/>.</summary>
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
