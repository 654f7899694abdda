using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots;

/// <summary>Checks the ring and the snapshot, and only then imports the entries.</summary>
/// <remarks>
/// A key whose saved expiry has passed is skipped, even if a transaction extended that expiry during the save. Saving
/// the new expiry would save half of that transaction, such as a longer subscription without its payment. And a restore
/// cannot tell such a key from one that really expired, such as a lock.
/// </remarks>
internal sealed class SnapshotRestorer(
    KvClient client, RingProbe probe, RestoreSettings settings, Progress progress, TimeProvider time)
{
    private const string WithoutProgress =
        " No progress was saved. Repeat the command with --overwrite. If clients have written meanwhile and their "
        + "values must stay, use --no-overwrite instead: the keys that it skips are not restored.";

    private readonly RingChecks _ring = new(client, probe, settings.Timeout, time);
    private readonly RingTime _ringTime = new(client, time);
    private Importer? _importer;

    /// <summary>What an early end leaves behind, for the user.</summary>
    public string Aftermath => _importer?.Aftermath ?? "Nothing was written.";

    /// <param name="state">Null to keep no progress.</param>
    public async Task<Tally> RunAsync(SavedState snapshot, StateFile<ImportState>? state)
    {
        var prefix = Narrower(snapshot.Manifest.Prefix, settings.Prefix);
        var canResume = settings.Resume && state?.Load() is not null;
        // Named keys are looked up in the snapshot first, since --overwrite is no remedy for a missing one.
        if (settings.Keys is null)
            await CheckKeysAsync(prefix, canResume);
        var total = settings.Keys is null
            ? snapshot.Verify(prefix, progress)
            : RequireAll(settings.Keys, snapshot);
        await new TokenOrder(_ring, settings, progress).EnsureAsync(snapshot);
        // Those two steps can take minutes, in which clients may write.
        var hasKeys = await CheckKeysAsync(prefix, canResume);

        var import = ImportOf(snapshot.Choice, prefix);
        using var checkpoints = new Checkpoints(state, import, probe, progress.Note, time);
        _importer = new(client, import, checkpoints, progress, _ringTime);
        var read = 0L;
        progress.Begin(settings.IsDryRun ? "Comparing" : "Restoring");
        // An empty ring has nothing of the interrupted run, whatever its state says.
        return await _importer.RunAsync(Items(), canResume && hasKeys, () => (double)read / Math.Max(total, 1));

        IEnumerable<Item> Items()
        {
            foreach (var item in settings.Keys is null ? snapshot.Read(prefix) : snapshot.Read(settings.Keys))
            {
                read++;
                if (settings.Keys is not null && item.IsExpiredAt(_ringTime.GetUtcNow()))
                    progress.Warn($"Skipping '{item.Key}', which expired at {Cells.Time(item.ExpiresAt!.Value)}.");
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

    /// <returns>The number of keys.</returns>
    /// <exception cref="CommandFailure">The snapshot lacks one of them.</exception>
    private int RequireAll(KeySet keys, SavedState snapshot)
    {
        var missing = snapshot.Verify(keys, progress);
        if (missing.Count == 0)
            return keys.Sorted.Count;
        var saved = snapshot.Manifest.Prefix;
        // The keys are not shortened, since a typing mistake may lie at the end.
        throw new CommandFailure(
            ExitCode.Failure,
            $"The snapshot {snapshot.Choice} does not have the {(missing.Count == 1 ? "key" : "keys")} "
            + $"{string.Join(", ", missing.Select(key => $"'{key}'"))}. "
            + (saved == "" ? "" : $"It holds only keys under {Cells.Quote(saved)}. ")
            + "Check the spelling, or choose another snapshot with --id; 'akka-kv snapshot list' shows them.");
    }

    /// <returns>Whether the ring has one of the named keys, or without those, any key under the prefix.</returns>
    /// <exception cref="CommandFailure">It has, and the user has not said how to treat them.</exception>
    private async Task<bool> CheckKeysAsync(string prefix, bool canResume)
    {
        var key = await (settings.Keys is null ? _ring.FirstKeyAsync(prefix) : _ring.FirstKeyAsync(settings.Keys));
        if (key is null || canResume || settings.Existing != ExistingKeys.Refuse)
            return key is not null;
        var found = settings.Keys is null
            ? $"keys{(prefix == "" ? "" : $" under {Cells.Quote(prefix)}")}, such as"
            : "the key";
        throw new CommandFailure(
            ExitCode.Failure,
            (settings.Resume ? "Found no interrupted restore of this snapshot; check --id and --state. " : "")
            + $"The ring already has {found} {Cells.Quote(key)}. Add --no-overwrite to restore only missing keys, "
            + "or --overwrite to also replace existing values.");
    }

    /// <param name="id">See <see cref="SavedState.Choice"/>.</param>
    private ImportSettings ImportOf(string id, string prefix) =>
        new(prefix, NoOverwrite: settings.Existing == ExistingKeys.Keep, AssumeStopped: settings.AssumeStopped)
        {
            Timeout = settings.Timeout,
            Snapshot = id,
            ExpectsNoKeys = settings.Existing == ExistingKeys.Refuse,
            HasUniqueKeys = true,
            Keys = settings.Keys?.Sorted,
            DryRunOutput = settings.DryRunOutput,
            Wording = new(
                "restore",
                HowToResume: $" To continue, repeat the command with --resume and --id {id}.",
                HowToRepeat: settings.Existing == ExistingKeys.Refuse
                    ? WithoutProgress
                    : " To finish it, repeat the command."),
        };
}
