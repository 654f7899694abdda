using System.CommandLine;
using KvNode.Access;
using KvNode.Repair.Exchange;
using KvNode.Repair.Moves;
using KvNode.Replica;
using KvNode.Storage;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv accept-loss</c>: describes a loss of data, and gives the lost writes up.</summary>
internal sealed class AcceptLossCommand(MoveSources sources, LocalReplica store)
{
    /// <summary>The most damaged rows that an answer names.</summary>
    private const int MaxRows = 100;

    private readonly Option<bool> _force = new("--force")
    {
        Description = "give up the lost writes; without this option, only describe the loss",
        Arity = ArgumentArity.Zero,
    };

    public Command Create() =>
        new NodeCommand("accept-loss", "Accepts the loss of copies, or of a restore's backups", AcceptLossAsync)
            { _force };

    private async Task<Answer> AcceptLossAsync(ParseResult given, CancellationToken end)
    {
        var isForced = given.GetValue(_force);
        if (store.Damage.Lost > 0)
            return AcceptSalvage(isForced);
        var roots = await sources.SurveyAsync(end);
        if (LossRules.Unaccepted(roots) is { } ofCopies)
            return await AcceptAsync(ofCopies, roots, isForced, end);
        if (sources.Restore.Check is { IsComplete: true, Foreign: null, TooFarApart: { } apart } check)
            return await AcceptAsync(check.Loss is null ? apart : $"{apart}.\n{check.Loss}", roots, isForced, end);
        if (sources.Restore.Check is { Foreign: not null } or { SnapshotFault: not null })
            throw new CommandFailedException(sources.Restore.Check.Objection!);
        if (sources.Restore.Check.FaultOfOthers is { } fault)
            throw new CommandFailedException(fault);
        if (roots.Restoring.Length > 0)
        {
            if (roots.Absence is null && await sources.FindLostRowsAsync(roots, isForced, end) is [_, ..] rows)
                return Report(rows, isForced);
            throw new CommandFailedException(
                "the ring is still being restored, so it is too early to tell what is lost. See 'pbm kv moves'");
        }

        if (RestoreNotes.LossIn(await sources.DescribeAsync(end)) is { } ofBackups)
            return await AcceptAsync($"{ofBackups}", roots, isForced, end);
        throw new CommandFailedException(
            "there is no loss to accept" + (roots.Absence is { } absence ? $" without an answer from {absence}" : ""));
    }

    /// <summary>Where keys have other copies, the node has been refilled instead, and has forgotten the loss.</summary>
    private Answer AcceptSalvage(bool isForced)
    {
        var loss = $"this node has lost entries to damage in {store.Damage.Lost} key ranges, of which the ring has no "
            + "other copy. Event 2409 in its log names them";
        if (!isForced)
        {
            throw new CommandFailedException(
                $"{loss}.\nNothing was accepted. To treat those keys as absent, so that listings, snapshots and "
                + "backups work again, add --force");
        }

        try
        {
            store.AcceptLost();
        }
        catch (EntryTableException e)
        {
            throw new CommandFailedException($"nothing was accepted: {e.Message}");
        }

        return new Answer($"{loss}.\nThe loss is accepted");
    }

    private async Task<Answer> AcceptAsync(string loss, TreeRoots roots, bool isForced, CancellationToken end)
    {
        if (!isForced)
        {
            throw new CommandFailedException(
                $"{loss}.\nNothing was accepted. If you have a complete set of up-to-date backups, restore the "
                + "whole ring again. To accept this permanently, add --force");
        }

        await sources.ChangeAsync(AcceptLoss.OfRestore(roots.Ring.State!), end);
        return new Answer($"{loss}.\nThe loss is accepted. Other nodes may answer 504 for a few more seconds");
    }

    private async Task<Answer> AcceptAsync(Loss loss, TreeRoots roots, bool isForced, CancellationToken end)
    {
        if (loss.Absent.Length > 0)
        {
            throw new CommandFailedException(
                $"{Describe(loss)}\nNothing was accepted: no answer from {roots.Absence}. Such a node may "
                + "still hold these writes: bring it back, or remove it with 'pbm kv remove'");
        }

        sources.Preview(roots.Ring.State!, loss.Acceptance);
        if (!isForced)
        {
            throw new CommandFailedException(
                $"{Describe(loss)}\nNothing was accepted. If one of these nodes has a backup, restore it first: the "
                + "refills keep what it holds. To give up the writes permanently, add --force");
        }

        await sources.ChangeAsync(loss.Acceptance, end);
        return new Answer($"{Describe(loss)}\nThe loss is accepted. Follow the refills with 'pbm kv moves --wait'");
    }

    private static Answer Report(IReadOnlyList<DamagedRow> rows, bool isAccepted)
    {
        var loss = $"the backups cannot be merged, because damaged rows ({rows.Count}) held writes that no node has:\n"
            + string.Concat(
                rows.Take(MaxRows).Select(row => $"  {AccessFile.Quote(row.Digest.Key.ToString())} on {row.Node}\n"))
            + (rows.Count > MaxRows ? $"  and {rows.Count - MaxRows} more\n" : "")
            + "Without those rows, their keys will be missing or have an older value, even if they were deleted.";
        return isAccepted
            ? new Answer($"{loss}\nThe loss is accepted. Follow the merge with 'pbm kv moves --wait'")
            : throw new CommandFailedException(
                $"{loss}\nNothing was accepted. If you have intact backups, restore the whole ring again. To give up "
                + "these rows permanently, add --force");
    }

    private static string Describe(Loss loss) =>
        $"{loss.Partitions} of {Key.Partitions} partitions have lost a majority of their copies, on "
        + $"{string.Join(", ", loss.Nodes.Select(node => node.Address).Order(StringComparer.Ordinal))}. "
        + (loss.WithoutIntactCopy > 0
            ? $"{loss.WithoutIntactCopy} of them have no intact copy left."
            : "Each has an intact copy left, but that may have missed writes.")
        + "\nWrites and deletions that only those nodes held are gone, unless a restored backup has them: their keys "
        + "will be missing, or have an older value.";
}
