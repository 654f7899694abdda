using Akka.Event;
using KvMessages.Repair;
using KvNode.Membership;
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
        var answers = calls.Where(call => call.Fault is null)
            .ToDictionary(call => call.Node.Address, call => RestoreRecord.Read(call.Answer<Roots>().Restore));
        RestoredBackup[] backups = [.. answers.Values.Select(record => record?.Backup).OfType<RestoredBackup>()];
        _hasTransactions = Array.Exists(backups, backup => backup.HasTransactions);
        _backups = backups.DistinctBy(backup => backup.Node).Count();
        var isFromSnapshot = answers.Values.Append(repair.Restore.Record).Any(one => one?.Backup?.Snapshot is not null);
        var former = repair.Restore.Check;
        var check = repair.Restore.Check =
            isFromSnapshot ? CheckSnapshots(ring, answers) : CheckBackups(ring, answers, calls.Length);

        if (check.Objection is { } objection)
        {
            if (objection != former.Objection)
                LogRefusal(objection, isFromSnapshot);
            throw new RepairException($"an operator: {objection}");
        }

        if (check.FaultOfOthers is { } fault)
            throw new RepairException($"an operator: {fault}");
        if (answers.Count < calls.Length)
            throw new RepairException(string.Join("; ", calls.Select(call => call.Fault).OfType<string>()));
        // The nodes that were restored from such backups raise it, and say what is in the way.
        if (check.AwaitsLevel)
            throw new RepairException("the ring to allow transactions, which the backups include");
        if (isFromSnapshot && !check.IsPassed)
            throw new RepairException("the founders to rule out an existing ring");
        if (isFromSnapshot && SnapshotRules.Unaware(ring.State!, answers) is [_, ..] unaware)
            throw new RepairException($"{string.Join(", ", unaware)} to learn that the ring is being restored");
    }

    /// <param name="fetched">Bytes.</param>
    /// <exception cref="IOException">The node is still merging.</exception>
    public void End(long fetched)
    {
        // A cleanup and a repair follow, as after a move.
        repair.Marks.Change(sheet => sheet.WithCleanupDue());
        repair.Status.ChangedAt = repair.Replication.Clock.Expiry.Now;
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

    private void LogRefusal(string objection, bool isFromSnapshot)
    {
        if (isFromSnapshot)
            log.Error(RepairEvents.SnapshotRefused, objection);
        else
            log.Error(RepairEvents.BackupsRefused, objection);
    }

    /// <param name="asked">The number of nodes that were asked.</param>
    private BackupCheck CheckBackups(HashRing ring, Dictionary<string, RestoreRecord?> answers, int asked)
    {
        var held = (
            from answer in answers
            let backup = answer.Value?.Backup
            where backup is not null
            select (answer.Key, Backup: backup)).ToList();
        RestoredBackup[] backups = [.. held.Select(one => one.Backup)];
        var isComplete = answers.Count == asked;
        var isAccepted = ring.State!.Find(repair.Self.Address)!.AcceptedLoss > 0;
        return new BackupCheck(
            RestoreRules.WhyForeign(held),
            isAccepted ? null : RestoreRules.WhyTooFarApart(backups, repair.Settings.Grace),
            repair.Restore.Check.HasMajority || 2 * answers.Count > asked)
        {
            IsComplete = isComplete,
            AwaitsLevel = _hasTransactions && !ring.UsesTransactions,
            MaySplitTransactions =
                _hasTransactions && ring.Nodes.Count() > 1 && !repair.Settings.AllowsSplitTransactions,
            Loss = isComplete ? RestoreRules.LossOf(backups) : null,
        };
    }

    private BackupCheck CheckSnapshots(HashRing ring, Dictionary<string, RestoreRecord?> answers)
    {
        // All calls fail once the ring has changed, and that must not undo a check that has passed.
        if (!answers.ContainsKey(repair.Self.Address))
            return repair.Restore.Check;
        var check = new SnapshotVote(ring.State!, answers, repair.Replication.Clock.Expiry.Now)
            .ResultFor(repair.Self.Address);
        // The founders may yet give a tentative ring up for an existing one, and must then be free to drop their loads.
        if (Founding.IsUnderWay(repair.Node.Status))
            return check with { HasMajority = false };
        if (check.IsPassed)
            repair.Restore.Approve(check.Voters!, repair.Marks.Barrier);
        return check;
    }
}
