using KvMessages.Peer;
using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>
/// Makes the changes of the ring that need the word of every node: it raises the <see cref="RingLevel"/> to what all
/// support, and adopts a number of copies that all members have in their configuration.
/// </summary>
/// <remarks>
/// Only the member with the lowest ordinal acts, and only when all others have reported exactly its state. So no two
/// nodes draw an identity for one ring, and none is drawn for a ring that some node knows to have one.
/// </remarks>
/// <param name="self">This node's address.</param>
internal sealed class RingGate(string self)
{
    private readonly Dictionary<string, Word> _words = [];

    /// <param name="version">Of the sender's ring.</param>
    public void Record(RingMessage message, ulong version) =>
        _words[message.Node] = new Word(version, (RingLevel)message.Level, message.DefaultFrom);

    /// <summary>The ring with the changes that are due.</summary>
    /// <param name="defaultFrom">This node's, as in <see cref="RingMessage.DefaultFrom"/>.</param>
    /// <param name="identity">Becomes the ring's if it has none; not 0.</param>
    public RingState Apply(RingState ring, int defaultFrom, ulong identity)
    {
        _words[self] = new Word(ring.Version, RingHeader.Supported, defaultFrom);
        RingNode[] nodes = [.. ring.Present.Where(IsCountedOn).OrderBy(node => node.Ordinal)];
        if (Array.Find(nodes, node => node.Status == RingStatus.Up)?.Address != self
            || !Array.TrueForAll(nodes, node => HasAgreed(node, ring)))
            return ring;

        var level = nodes.Min(node => _words[node.Address].Level);
        if (level < RingLevel.Identified)
            return ring;
        var members = nodes.Where(node => node.Status != RingStatus.Joining);
        int[] configured = [.. members.Select(node => _words[node.Address].DefaultFrom)];
        if (ring.Header.Copies is not { } copies)
            return ring.With(new RingHeader(level, identity, RingCopies.Of(MostCommon(configured))));
        copies = configured.Distinct().Count() == 1 ? copies.Configure(configured[0]) : copies;
        return ring.With(ring.Header.Merge(new RingHeader(level, ring.Identity, copies)));
    }

    private static bool IsCountedOn(RingNode node) =>
        !node.IsDead && (node.Status != RingStatus.Joining || node.IsWanted);

    /// <summary>Of equally common numbers, the greater one.</summary>
    private static int MostCommon(int[] numbers) =>
        numbers.CountBy(number => number).MaxBy(one => (one.Value, one.Key)).Key;

    private bool HasAgreed(RingNode node, RingState ring) =>
        _words.TryGetValue(node.Address, out var word) && word.Version == ring.Version && word.DefaultFrom > 0;

    private readonly record struct Word(ulong Version, RingLevel Level, int DefaultFrom);
}
