namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot delete</c> and <c>prune</c>.</summary>
internal static class RemovalCommands
{
    private static readonly Option<string> Id =
        new("--id") { Description = "the snapshot", HelpName = "ID", Required = true };

    private static readonly Option<bool> DryRun = DataCommand.Flag("--dry-run", "only say what would be removed");

    private static readonly Option<bool> AcceptDrop = DataCommand.Flag(
        "--accept-drop", "also prune snapshots with over twice as many entries as the newest");

    public static Command CreateDelete() => BulkCommand.RunningWithoutRing(
        StoreOptions.AddTo(new("delete", "Deletes one snapshot, whatever its status") { Id, DryRun }), Delete);

    public static Command CreatePrune() => BulkCommand.RunningWithoutRing(
        StoreOptions.AddTo(new("prune", "Removes the snapshots beyond the limits, and the remains of failed saves")
        {
            RetentionOptions.Keep, RetentionOptions.KeepFor, AcceptDrop, DryRun,
        }),
        Prune);

    private static void Delete(ParseResult parsed, Progress progress)
    {
        var id = StoreOptions.CheckId(parsed.GetRequiredValue(Id));
        using var store = StoreOptions.Open(parsed, progress.Note);
        var pruner = new SnapshotPruner(store, progress.Note) { IsDryRun = parsed.GetValue(DryRun) };
        pruner.Delete(new SnapshotCatalog(store).Get(id));
        if (pruner.Removed == 0)
            throw new CommandFailure(ExitCode.Failure, "Nothing was deleted. To delete it anyway, repeat the command.");
    }

    private static void Prune(ParseResult parsed, Progress progress)
    {
        var retention = RetentionOptions.In(parsed) with { AcceptsDrop = parsed.GetValue(AcceptDrop) };
        if (retention.KeepsAll)
            throw CommandFailure.Usage("Say which snapshots to keep, with --keep, --keep-for or both.");

        using var store = StoreOptions.Open(parsed, progress.Note);
        var snapshots = new SnapshotCatalog(store).List();
        var now = TimeProvider.System.GetUtcNow();
        var pruner = new SnapshotPruner(store, progress.Note) { IsDryRun = parsed.GetValue(DryRun) };
        pruner.Sweep(snapshots.Where(snapshot => SnapshotRetention.IsAbandoned(snapshot, now)));
        pruner.Prune(snapshots, Confirm(new(store, progress), snapshots, retention.ForEachSeries(snapshots, now)));
        if (pruner.Removed == 0)
            progress.Note("Nothing to prune.");
    }

    private static PrunePlan Confirm(Succession succession, IReadOnlyList<StoredSnapshot> snapshots, PrunePlan plan)
    {
        try
        {
            return succession.Confirm(snapshots, plan);
        }
        catch (DamagedSuccessor e)
        {
            // A follower's snapshot may still have the newest intact points, so it must not be deleted.
            var advice = snapshots.First(snapshot => snapshot.Id == e.Id).Manifest!.Followed
                ? $"{e.Message} Move the damaged file aside, and prune again once the follower has a new snapshot."
                : "'akka-kv snapshot verify' with that --id says where. "
                    + "Save another one, or delete it and prune again.";
            throw new CommandFailure(
                ExitCode.Failure, $"Nothing was pruned, because the newest snapshot, {e.Id}, is damaged. {advice}", e);
        }
    }
}
