using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots;

/// <summary>Checks the ring and the snapshot, and only then imports the entries.</summary>
internal sealed class SnapshotRestorer(
    KvClient client, RingProbe probe, RestoreSettings settings, Progress progress, TimeProvider time)
{
    private readonly RingChecks _ring = new(client, probe, settings.Timeout, time);
    private Importer? _importer;

    /// <summary>What an early end leaves behind, for the user.</summary>
    public string Aftermath => _importer?.Aftermath ?? "Nothing was written.";

    /// <param name="state">Null to keep no progress.</param>
    public async Task<Tally> RunAsync(SnapshotReader snapshot, StateFile<ImportState>? state)
    {
        var prefix = Narrower(snapshot.Manifest.Prefix, settings.Prefix);
        var canResume = settings.Resume && state?.Load() is not null;
        await CheckKeysAsync(prefix, canResume);
        var total = snapshot.VerifyChecksums(prefix, progress);
        await _ring.WaitForClocksAsync(snapshot.Manifest.LastWrite(), progress.Note);
        // Again, since those two steps can take minutes.
        var hasKeys = await CheckKeysAsync(prefix, canResume);

        var import = ImportOf(snapshot.Id, prefix);
        using var checkpoints = new Checkpoints(state, import, probe, progress.Note, time);
        _importer = new(client, import, checkpoints, progress, time);
        var read = 0L;
        progress.Begin("Restoring");
        // An empty ring has nothing of the interrupted run, whatever its state says.
        return await _importer.RunAsync(Items(), canResume && hasKeys, () => (double)read / Math.Max(total, 1));

        IEnumerable<Item> Items()
        {
            foreach (var item in snapshot.Read(prefix))
            {
                read++;
                yield return item;
            }
        }
    }

    private static string Narrower(string saved, string wanted)
    {
        if (saved.StartsWith(wanted, StringComparison.Ordinal))
            return saved;
        return wanted.StartsWith(saved, StringComparison.Ordinal) ? wanted : throw CommandFailure.Usage(
            $"The snapshot holds only keys under {Cells.Quote(saved)}, and so none under {Cells.Quote(wanted)}.");
    }

    /// <returns>Whether the ring has keys under the prefix.</returns>
    /// <exception cref="CommandFailure">It has, and the user has not said how to treat them.</exception>
    private async Task<bool> CheckKeysAsync(string prefix, bool canResume)
    {
        var key = await _ring.FirstKeyAsync(prefix);
        if (key is null || canResume || settings.Existing != ExistingKeys.Refuse)
            return key is not null;
        throw new CommandFailure(
            ExitCode.Failure,
            (settings.Resume ? "Found no interrupted restore of this snapshot; check --id and --state. " : "")
            + $"The ring already has keys{(prefix == "" ? "" : $" under {Cells.Quote(prefix)}")}, such as "
            + $"{Cells.Quote(key)}. Add --no-overwrite to restore only missing keys, or --overwrite to also replace "
            + "existing values.");
    }

    private ImportSettings ImportOf(string id, string prefix) =>
        new(prefix, NoOverwrite: settings.Existing == ExistingKeys.Keep, AssumeStopped: settings.AssumeStopped)
        {
            Timeout = settings.Timeout,
            Snapshot = id,
            Wording = new(
                "restore",
                HowToResume: $" To continue, repeat the command with --resume and --id {id}.",
                HowToRepeat: settings.Existing == ExistingKeys.Refuse
                    ? " To finish it, repeat the command with --no-overwrite."
                    : " To finish it, repeat the command.",
                item => $"The ring refused the key {Cells.Quote(item.Key)}. {item.Problem} "
                    + "Raise kv.http.max-value-size on its nodes."),
        };
}
