using KvNode.Repair.Watermarks;
using KvSimulation.Storage;

namespace KvSimulation.Invariants;

/// <summary>What one node's disk says of its ring, and of the copies that it has lost.</summary>
internal sealed class StoredStanding(SimulatedNode node, RingsInUse rings)
{
    private (Placement? Placement, long Loss) _loss;
    private (string? Text, Placement? Placement, WatermarkSheet? Sheet) _marks;

    /// <summary>The placement under which the node answers now; null if its disk has no ring.</summary>
    public Placement? OnAnswer() => new SimulatedRing(node.Disk).Value is { } ring ? rings.OnAnswer(ring) : null;

    /// <summary>Whether the node has never lost its data, or has refilled the partition since its last loss.</summary>
    /// <param name="partition">Null = all of them.</param>
    public bool IsWhole(Placement placement, int? partition)
    {
        if (_loss.Placement != placement)
            _loss = (placement, placement.LossOf(node.Name));
        if (_loss.Loss == 0)
            return true;
        var text = new SimulatedMarks(node.Disk).Value;
        if (!ReferenceEquals(_marks.Text, text) || _marks.Placement != placement)
            _marks = (text, placement, WatermarkSheet.Read(text, placement.Id));
        var refilled = _marks.Sheet!.Refilled;
        return partition is { } one ? refilled[one] == _loss.Loss : refilled.All(loss => loss == _loss.Loss);
    }
}
