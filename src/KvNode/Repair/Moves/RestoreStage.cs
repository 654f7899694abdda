using Akka.Event;
using KvMessages.Repair;
using KvNode.Repair.Exchange;
using KvNode.Restore;

namespace KvNode.Repair.Moves;

/// <summary>The steps before and after this node's merge of a restored ring's backups.</summary>
internal sealed class RestoreStage(RepairContext repair, ILoggingAdapter log)
{
    private int _backups;
    private bool _hasTransactions;

    /// <summary>Compares the backups of the members that answer. Call it before every attempt to merge.</summary>
    /// <param name="ring">That of the merge. While its version lasts, no node has lost the backup that it had.</param>
    /// <exception cref="IOException">The merge has to wait.</exception>
    public async Task CheckAsync(HashRing ring)
    {
        var request = new ReadRoots([]) { WantsRestore = true };
        var calls = await new Caller(repair, ring).CallAsync(
            ring.Nodes.Where(node => !ring.IsDead(node)).Select(node => new RepairCall(node, request)));
        var answered = Array.FindAll(calls, call => call.Fault is null);
        var held = (
            from call in answered
            let backup = RestoreRecord.Read(call.Answer<Roots>().Restore)?.Backup
            where backup is not null
            select (call.Node.Address, Backup: backup)).ToList();
        RestoredBackup[] backups = [.. held.Select(one => one.Backup)];
        var (former, isComplete) = (repair.Restore.Check, answered.Length == calls.Length);
        var isAccepted = ring.State!.Find(repair.Self.Address)!.AcceptedLoss > 0;
        _hasTransactions = Array.Exists(backups, backup => backup.HasTransactions);
        var check = repair.Restore.Check = new BackupCheck(
            RestoreRules.WhyForeign(held),
            isAccepted ? null : RestoreRules.WhyTooFarApart(backups, repair.Settings.Grace),
            former.HasMajority || 2 * answered.Length > calls.Length)
        {
            IsComplete = isComplete,
            AwaitsLevel = _hasTransactions && !ring.Allows(RingLevel.Transactions),
            Loss = isComplete ? RestoreRules.LossOf(backups) : null,
        };
        _backups = backups.DistinctBy(backup => backup.Node).Count();

        if (check.Objection is { } objection)
        {
            if (objection != former.Objection)
                log.Error(RepairEvents.BackupsRefused, objection);
            throw new RepairException($"an operator: {objection}");
        }

        if (!isComplete)
            throw new RepairException(string.Join("; ", calls.Select(call => call.Fault).OfType<string>()));
        // The nodes that were restored from such backups raise it, and say what is in the way.
        if (check.AwaitsLevel)
            throw new RepairException("the ring to allow transactions, which the backups include");
    }

    /// <param name="fetched">Bytes.</param>
    /// <exception cref="IOException">The node is still merging.</exception>
    public void End(long fetched)
    {
        // A cleanup and a repair follow, as after a move.
        repair.Marks.Change(sheet => sheet.WithCleanupDue());
        repair.Status.ChangedAt = repair.Replication.Clock.Now;
        repair.Restore.Finish(repair.Restore.Check.Loss, repair.Marks.Barrier);
        log.Info(RepairEvents.Merged, _backups, fetched);
        if (_hasTransactions && _backups > 1)
            log.Warning(RepairEvents.TransactionsMerged);
        LogLoss();
    }

    public void LogLoss()
    {
        if (repair.Restore.UnacceptedLoss(repair.Ring.State!) is { } loss)
            log.Error(RepairEvents.BackupsMissing, loss.ToString());
    }
}
