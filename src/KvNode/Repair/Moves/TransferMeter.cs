namespace KvNode.Repair.Moves;

/// <summary>Publishes the progress of a <see cref="Transfer"/>, and estimates the time left.</summary>
internal sealed class TransferMeter(TransferStage stage, RepairStatus status, TimeProvider time)
{
    /// <summary>Comparing a partition takes about as long as copying this many bytes.</summary>
    private const long PartitionCost = 16 * 1024;

    /// <summary>When the present attempt began, and the work that was done before it.</summary>
    private (long At, long Done) _start;

    public TransferProgress Progress { get; private set; } = new(stage);

    /// <summary>The work so far, in bytes or their equivalent.</summary>
    public long Done => Progress.BytesDone + (Progress.PartitionsDone * PartitionCost);

    /// <summary>An attempt begins, with this much left.</summary>
    public void Expect(int partitions, long bytes)
    {
        _start = (time.GetTimestamp(), Done);
        Publish(
            Progress with { Partitions = Progress.PartitionsDone + partitions, Bytes = Progress.BytesDone + bytes });
    }

    public void CountLost(int partitions) => Publish(Progress with { PartitionsLost = partitions });

    /// <summary>A partition has got what there is so far, but is not done.</summary>
    public void Salvage(long bytes) => Publish(Progress with { BytesDone = Progress.BytesDone + bytes });

    /// <summary>One partition is done.</summary>
    public void Finish(long bytes)
    {
        Progress =
            Progress with { PartitionsDone = Progress.PartitionsDone + 1, BytesDone = Progress.BytesDone + bytes };
        var left = Progress.Bytes + (Progress.Partitions * PartitionCost) - Done;
        var pace = (double)left / (Done - _start.Done);
        Publish(Progress with { TimeLeft = time.GetElapsedTime(_start.At) * pace, WaitsFor = null });
    }

    public void Wait(string? reason) => Publish(Progress with { TimeLeft = null, WaitsFor = reason });

    private void Publish(TransferProgress progress) => status.Transfer = Progress = progress;
}
