using KvMessages.Repair;
using KvNode.Lifecycle;
using KvNode.Storage;

namespace KvNode.Repair.Watermarks;

/// <summary>This node's <see cref="WatermarkSheet"/>. A change counts once it is saved. Thread-safe.</summary>
/// <param name="store">Null = the watermarks last only for this run.</param>
internal sealed class GcWatermarks(IMarkStore? store, ulong ringId, RingMember self, IWriteBarrier barrier)
{
    private static readonly ReplicaFailed Refilling = new("the node has lost its data and is being refilled");
    private static readonly ReplicaFailed Dead = new("the node was declared dead");

    private readonly Lock _saving = new();
    private volatile WatermarkSheet _sheet = WatermarkSheet.Read(store?.Load(), ringId);

    public WatermarkSheet Sheet => _sheet;

    public IWriteBarrier Barrier => barrier;

    /// <summary>Without a store there is no cutoff, since the node would forget its promise.</summary>
    public RepairMark Of(int partition) => _sheet.Marks[partition] is var mark && store is null
        ? new RepairMark(mark.RepairedAt, Version.None, Version.None)
        : mark;

    public bool IsWhole(HashRing ring, int partition) => _sheet.IsWhole(ring.LossOf(self), partition);

    /// <param name="loss">The incarnation with which the node has lost its data.</param>
    public bool IsRefilled(long loss) =>
        Enumerable.Range(0, Key.Partitions).All(partition => _sheet.IsWhole(loss, partition));

    /// <summary>The partitions that wait for their refill.</summary>
    public int[] Lost(HashRing ring) => ring.LossOf(self) == 0
        ? []
        : [.. Enumerable.Range(0, Key.Partitions).Where(partition => !IsWhole(ring, partition))];

    /// <inheritdoc cref="Peers.RingFence.Refusal"/>
    public ReplicaFailed? Refusal(HashRing ring, ReplicaRequest request) => ring.IsDead(self) ? Dead : request switch
    {
        ReadReplica or WriteReplica or ReplaceReplica or PrepareReplica when !IsWhole(ring, request.Key.Partition) =>
            Refilling,
        ScanPage or ReadChanges when Lost(ring).Length > 0 => Refilling,
        _ => null,
    };

    /// <summary>Blocks until the node's entries, and then the change, are on the disk.</summary>
    /// <exception cref="IOException">Nothing has changed.</exception>
    public void Change(Func<WatermarkSheet, WatermarkSheet> change)
    {
        lock (_saving)
        {
            var changed = change(_sheet);
            try
            {
                if (changed.ToString() is var text && text != _sheet.ToString())
                    barrier.AfterSync(() => store?.Save(text));
            }
            catch (UnauthorizedAccessException e)
            {
                throw new IOException(e.Message, e);
            }

            _sheet = changed;
        }
    }
}
