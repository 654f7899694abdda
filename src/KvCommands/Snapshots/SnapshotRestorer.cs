using System.Net;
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

    private const string WithoutSnapshot =
        " It cannot be continued without that file, which a prune may have removed. Choose another snapshot from "
        + "'akka-kv snapshot list'. Restore that one with --overwrite, or delete the restored keys first.";

    private const string AllWritten =
        "All entries are written. To be sure of whole transactions, stop the clients that write these keys, and repeat "
        + "the command with --overwrite.";

    private readonly RingChecks _ring = new(client, probe, settings.Timeout, time);
    private readonly RingTime _ringTime = new(client, time);
    private volatile TransactionGuard? _guard;
    private Importer? _importer;
    private bool _hasLostSnapshot;
    private bool _hasWrittenAll;

    /// <summary>What an early end leaves behind, for the user.</summary>
    public string Aftermath => _importer switch
    {
        _ when _hasWrittenAll => AllWritten,
        { Shortfall: { } shortfall } when _hasLostSnapshot => shortfall + WithoutSnapshot,
        _ => _importer?.Aftermath ?? "Nothing was written.",
    };

    /// <param name="state">Null to keep no progress.</param>
    public async Task<Tally> RunAsync(SavedState snapshot, StateFile<ImportState>? state)
    {
        var prefix = Narrower(snapshot.Manifest.Prefix, settings.Prefix);
        var canResume = settings.Resume && state?.Load() is not null;
        if (settings is { IsDryRun: false, Existing: not ExistingKeys.Overwrite })
            await _ring.RequireConditionalWritesAsync("restore");
        // Named keys are looked up in the snapshot first, since --overwrite is no remedy for a missing one.
        if (settings.Keys is null)
            await CheckKeysAsync(prefix, canResume);
        var total = settings.Keys is null
            ? snapshot.Verify(prefix, progress)
            : RequireAll(settings.Keys, snapshot);
        await new TokenOrder(_ring, settings, progress).EnsureAsync(snapshot);

        await using var guard = new TransactionGuard(client, "restore", settings.ViewTimeout, progress.Note)
        {
            Keys = settings.Keys?.Sorted,
            IsForBackup = true,
        };
        _guard = guard;
        // Skipping keys may split a transaction in any case, and one key cannot split any.
        var isGuarded = settings is { IsDryRun: false, Existing: not ExistingKeys.Keep }
            && settings.Keys?.Sorted is not [_];
        if (isGuarded)
            await (settings.Keys is { } named ? OpenAsync(guard, named) : guard.OpenAsync(prefix));
        // Those steps can take minutes, in which clients may write. From here on, the guard sees their transactions.
        var hasKeys = await CheckKeysAsync(prefix, canResume);
        // An empty ring has nothing of the interrupted run, whatever its state says.
        var resumes = canResume && hasKeys;
        var overwrites = settings.Existing == ExistingKeys.Overwrite;
        if (resumes && overwrites && guard.HasView)
        {
            progress.Note("A transaction may have written keys on both sides of the interruption. Starting over.");
            resumes = false;
        }

        var entries = settings.Keys is { } keys ? snapshot.Read(keys) : snapshot.Read(prefix);
        var import = ImportOf(snapshot.Choice, prefix);
        var surplus = resumes && guard.HasView && settings.Keys is null
            ? new SurplusKeys(client, prefix, _ringTime, import.LongestBatch)
            : null;
        var tally = await ImportAsync(entries, import, state, resumes, total, surplus);
        _hasWrittenAll = isGuarded && tally.Taken == 0;
        if (_hasWrittenAll && guard.HasView && resumes)
            await RequireUnchangedAsync(entries.TakeWhile((_, index) => index < tally.Earlier), surplus);
        if (_hasWrittenAll)
            await guard.RequireNoneSplitAsync(overwrites, progress.Warn);
        return tally;
    }

    /// <inheritdoc cref="WholeListing.Interrupt"/>
    public void Interrupt() => _guard?.Interrupt();

    private static async Task OpenAsync(TransactionGuard guard, KeySet keys)
    {
        try
        {
            await guard.OpenAsync(keys.CommonPrefix);
        }
        catch (KvRefusedException e) when (e.StatusCode == HttpStatusCode.Forbidden && keys.Sorted.Count > 1)
        {
            // The API key may read these keys, but not all between them. Views are too few for one on each key.
            foreach (var part in keys.Split())
                await OpenAsync(guard, part);
        }
        catch (KvUnavailableException e) when (e.ProblemType == "not-enough-replicas")
        {
            throw CommandFailure.Of(
                e,
                "To restore several keys together, the ring must list all keys between them. If it cannot, restore "
                + "them one at a time, which may split a transaction.",
                RingNaming.Usual);
        }
    }

    private async Task<Tally> ImportAsync(
        IEnumerable<Item> entries, ImportSettings import, StateFile<ImportState>? state, bool resumes, long total,
        SurplusKeys? surplus)
    {
        using var checkpoints = new Checkpoints(state, import, probe, progress.Note, time);
        _importer = new(client, import, checkpoints, progress, _ringTime) { Guard = _guard };
        var read = 0L;
        progress.Begin(settings.IsDryRun ? "Comparing" : "Restoring");
        var input = Items().ToAsyncEnumerable();
        return await _importer.RunAsync(
            surplus?.CompareAsync(input) ?? input, resumes, () => (double)read / Math.Max(total, 1));

        IEnumerable<Item> Items()
        {
            using var items = entries.GetEnumerator();
            while (MoveNext(items))
            {
                read++;
                var item = items.Current;
                if (settings.Keys is not null && item.IsExpiredAt(_ringTime.GetUtcNow()))
                    progress.Warn($"Skipping '{item.Key}', which expired at {Cells.Time(item.ExpiresAt!.Value)}.");
                yield return _guard!.Cover(item);
            }
        }
    }

    /// <summary>No view has watched the time between the two runs, in which a transaction may have run.</summary>
    /// <param name="earlier">The entries that the interrupted run has written before its last checkpoint.</param>
    /// <param name="surplus">Shows a transaction that has renamed a key from after that checkpoint.</param>
    private async Task RequireUnchangedAsync(IEnumerable<Item> earlier, SurplusKeys? surplus)
    {
        progress.Begin("Comparing");
        await _ringTime.RefreshAsync();
        var (compared, changed) = (0L, 0L);
        foreach (var some in earlier.Chunk(CurrentValues.KeysAtOnce))
        {
            var found = await CurrentValues.ReadAsync(client, some.Select(item => item.Key))
                .ToDictionaryAsync(entry => entry.Key, StringComparer.Ordinal);
            var now = _ringTime.GetUtcNow() + Differences.ExpirySlack;
            foreach (var item in some.Where(item => !item.IsExpiredAt(now)))
            {
                if (found.TryGetValue(item.Key, out var entry) && Differences.Holds(entry, item))
                    continue;
                changed++;
                progress.Warn($"A client has changed the key '{item.Key}' since the interrupted run restored it.");
            }

            progress.Show(compared += some.Length, share: null);
        }

        foreach (var key in surplus is null ? [] : await surplus.FindAsync(hasTransactions: true))
        {
            changed++;
            progress.Warn($"A client has written the key '{key}' since the interrupted run began.");
        }

        if (changed > 0)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"Clients have changed {Progress.Entries(changed)} since the interrupted run began. If a transaction "
                + "did that, this run may have undone a part of it.");
        }
    }

    private bool MoveNext(IEnumerator<Item> items)
    {
        try
        {
            return items.MoveNext();
        }
        catch (InvalidDataException)
        {
            // The part was intact when the restore began.
            _hasLostSnapshot = true;
            throw;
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
