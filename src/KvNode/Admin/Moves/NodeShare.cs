namespace KvNode.Admin.Moves;

/// <summary>What a move does to one node. Counts are partitions; bytes are keys and values.</summary>
/// <param name="Before">The partitions that it owns before the move.</param>
internal sealed record NodeShare(string Node, int Before, int Gains, long GainsBytes, int Sheds, long ShedsBytes)
{
    public int After => Before + Gains - Sheds;
}
