using Akka.Event;
using KvMessages.Repair;
using KvNode.Repair.Exchange;
using KvNode.Repair.Watermarks;
using KvNode.Restore;
using KvNode.Ring;

namespace KvNode.Repair.Moves;

/// <summary>Ends this node's merge of a restored ring's backups, and logs what they lack.</summary>
internal sealed class RestoreEnd(RepairContext repair, ILoggingAdapter log)
{
    /// <param name="ring">That of the merge. While its version lasts, no node has lost the backup that it had.</param>
    /// <param name="fetched">Bytes.</param>
    /// <exception cref="IOException">The node is still merging.</exception>
    public async Task RunAsync(HashRing ring, long fetched)
    {
        var request = new ReadRoots([]) { WantsRestore = true };
        var answers = await new Caller(repair, ring).AskAsync<Roots>(
            ring.Nodes.Where(node => !ring.IsDead(node)).Select(node => new Call(node, request)));
        RestoredBackup[] backups =
            [.. answers.Select(answer => RestoreRecord.Read(answer.Restore)?.Backup).OfType<RestoredBackup>()];
        // A cleanup and a repair follow, as after a move.
        repair.Marks.Change(sheet => sheet with { CleanedAt = WatermarkSheet.CleanupDue });
        repair.Status.ChangedAt = repair.Shared.Clock.Now;
        repair.Restore.Finish(RestoreRules.LossOf(backups));
        log.Info(RepairEvents.Merged, backups.DistinctBy(backup => backup.Node).Count(), fetched);
        LogLoss();
    }

    public void LogLoss()
    {
        if (repair.Restore.UnacceptedLoss(repair.Ring.State!) is { } loss)
            log.Error(RepairEvents.BackupsMissing, loss.ToString());
    }
}
