using KvNode.Repair.Exchange;

namespace KvNode.Repair;

/// <summary>Asks all nodes about all their partitions, for an operator's commands.</summary>
internal sealed class Surveyor(RepairContext repair) : UntypedActor
{
    public const string Name = "surveyor";

    protected override void OnReceive(object message)
    {
        if (message is not Take)
        {
            Unhandled(message);
            return;
        }

        var (asker, ring) = (Sender, repair.Ring);
        int[] partitions = [.. Enumerable.Range(0, Key.Partitions)];
        RunTask(async () =>
            asker.Tell(new Taken(await TreeRoots.TakeAsync(new Caller(repair, ring), ring.Nodes, partitions)), Self));
    }

    /// <summary>The answer is <see cref="Taken"/>, within <see cref="RepairSettings.Timeout"/> of its turn.</summary>
    internal sealed record Take;

    internal sealed record Taken(TreeRoots Roots);
}
