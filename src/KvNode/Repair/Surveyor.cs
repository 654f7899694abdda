using KvNode.Repair.Exchange;
using KvNode.Repair.Moves;

namespace KvNode.Repair;

/// <summary>Asks all nodes about all their partitions and their damaged rows, for an operator's commands.</summary>
internal sealed class Surveyor(RepairContext repair) : UntypedActor
{
    public const string Name = "surveyor";

    protected override void OnReceive(object message)
    {
        var asker = Sender;
        if (message is Take)
            RunTask(async () => asker.Tell(await TakeAsync(repair.Ring), Self));
        else if (message is FindLostRows request)
            RunTask(async () => asker.Tell(await FindAsync(request), Self));
        else
            Unhandled(message);
    }

    private async Task<Taken> TakeAsync(HashRing ring) =>
        new(await TreeRoots.TakeAsync(new Caller(repair, ring), ring.Nodes, [.. Enumerable.Range(0, Key.Partitions)]));

    private async Task<FoundRows> FindAsync(FindLostRows request)
    {
        var rows = new LostRows(new Caller(repair, request.Survey.Ring));
        try
        {
            var lost = await rows.FindAsync(request.Survey);
            if (request.GivesUp)
                await rows.GiveUpAsync(lost);
            return new FoundRows(lost, Fault: null);
        }
        catch (RepairException e)
        {
            return new FoundRows([], e.Message);
        }
    }

    /// <summary>The answer is <see cref="Taken"/>, within <see cref="RepairSettings.Timeout"/> of its turn.</summary>
    internal sealed record Take;

    internal sealed record Taken(TreeRoots Roots);

    /// <summary>The answer is <see cref="FoundRows"/>. See <see cref="LostRows"/>.</summary>
    internal sealed record FindLostRows(TreeRoots Survey, bool GivesUp);

    /// <param name="Fault">Why the work was not finished; null = it was.</param>
    internal sealed record FoundRows(IReadOnlyList<DamagedRow> Rows, string? Fault);
}
