using KvMessages;
using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Tests.Repair;

/// <summary>Surveys of all partitions in rings whose nodes are <c>a:1</c>, <c>b:1</c>, ...</summary>
internal static class Surveys
{
    /// <summary>A ring whose nodes have all been heard.</summary>
    public static RingState Started(this RingState ring) => ring.WithEach(node => node.Renew(100));

    /// <param name="names">The first letters of the nodes that begin with a new folder.</param>
    public static RingState Emptied(this RingState ring, string names) =>
        ring.WithEach(node => names.Contains(node.Address[0]) ? node.Renew(node.Incarnation + 1) : node);

    /// <summary>Nodes that have lost their data are not refilled yet, and the dead are not asked.</summary>
    /// <param name="down">The first letters of the nodes that do not answer.</param>
    public static TreeRoots Survey(this RingState state, int copies = 3, string down = "", string refilled = "")
    {
        var ring = HashRing.Of(state);
        var answers = ring.Nodes.Where(node => !ring.IsDead(node) && !down.Contains(node.Address[0]))
            .Select(node => (node, RootsOf(ring.LossOf(node) == 0 || refilled.Contains(node.Address[0]))));
        return new TreeRoots(
            ring, [.. Enumerable.Range(0, Key.Partitions)], [.. answers], down == "" ? null : $"{down}: down");

        Roots RootsOf(bool isWhole) => new(
            [.. Enumerable.Repeat(new PartitionSummary(default, default, isWhole), Key.Partitions)], copies,
            Version.None, HasMoved: false);
    }
}
