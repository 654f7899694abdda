using KvNode.Storage;
using KvNode.Storage.Tables;

namespace KvNode.Migration;

/// <summary>Wraps a table to report the checkpoints that were written after it was opened.</summary>
internal sealed class CheckpointedTable(IEntryTable table, IReadOnlyList<FlushMark> checkpoints)
    : ForwardingTable(table)
{
    public override IReadOnlyList<FlushMark> Marks => checkpoints;
}
