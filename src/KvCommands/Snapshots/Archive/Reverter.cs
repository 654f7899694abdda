using Akka.Kv.Client.Views;
using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots.Archive;

/// <summary>Returns the keys under a prefix to a point, one conditional write for each key that differs.</summary>
/// <remarks>
/// It lists through a view, which hides each later transaction wholly. If it then tries to undo an earlier state of one
/// of that transaction's keys, the condition fails. Only the condition of a create can hold again after a transaction.
/// </remarks>
/// <param name="print">Gets the lines of one batch of steps.</param>
internal sealed class Reverter(
    KvClient client, bool isDryRun, Action<IEnumerable<string>> print, Progress progress, TimeProvider time)
{
    private const int MaxSteps = 1024;
    private const int MaxSize = 4 << 20;

    private static readonly TimeSpan PauseForEarlyExpiry = TimeSpan.FromSeconds(1);

    private readonly RingTime _ringTime = new(client, time);
    private readonly Dictionary<RevertAction, long> _counts = [];
    private long _changedMeanwhile;
    private long _compared;
    private bool _hasBegun;
    private volatile TransactionGuard? _guard;

    /// <summary>How long to wait while the ring has no view to spare.</summary>
    public TimeSpan ViewTimeout { get; init; } = WholeListing.DefaultTimeout;

    /// <summary>What an early end leaves behind, for the user.</summary>
    public string Aftermath =>
        _hasBegun ? "The revert is incomplete. To finish it, repeat the command." : "Nothing was written.";

    /// <summary>The keys that still differ from the point.</summary>
    public long Left => Count(RevertAction.Leave) + _changedMeanwhile;

    /// <exception cref="InvalidDataException">A file is damaged. All are checked before a write.</exception>
    /// <exception cref="CommandFailure">It may have split a transaction.</exception>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task RunAsync(SavedState saved, string prefix)
    {
        saved.Verify(prefix, progress);
        await _ringTime.RefreshAsync();
        using var leftOut = new LeftOutNodes(client);
        await using var guard = new TransactionGuard(client, "revert", ViewTimeout, progress.Note)
        {
            IsForBackup = !isDryRun,
        };
        _guard = guard;
        var view = await guard.OpenAsync(prefix);
        progress.Begin(isDryRun ? "Comparing" : "Reverting");
        var listing = (view?.ListAsync() ?? client.ListOfAllNodesAsync(prefix)).Select(Counted);
        try
        {
            await TakeAllAsync(
                RevertStep.Between(listing, saved.Read(prefix).Select(Counted), _ringTime, guard.HasView));
        }
        catch (KvRefusedException e) when (e.ProblemType == View.ClosedProblem)
        {
            throw guard.Closed(e);
        }

        if (!isDryRun)
            print([.. (await guard.FindContestedAsync(overwrites: false)).Select(LeaveChanged)]);
        progress.Warn(leftOut.ListingWarning);
    }

    /// <inheritdoc cref="WholeListing.Interrupt"/>
    public void Interrupt() => _guard?.Interrupt();

    public IEnumerable<string> Describe()
    {
        var (created, overwritten, deleted) =
            (Count(RevertAction.Create), Count(RevertAction.Overwrite), Count(RevertAction.Delete));
        yield return isDryRun
            ? $"Would create {Progress.Entries(created)}, overwrite {overwritten:N0} and delete {deleted:N0}."
            : $"Created {Progress.Entries(created)}, overwrote {overwritten:N0} and deleted {deleted:N0}.";
        if (Count(RevertAction.Leave) is > 0 and var expiring)
        {
            yield return $"{(isDryRun ? "Would leave" : "Left")} {Progress.Entries(expiring)} with an expiry, since "
                + "that may be a lease. To revert such a key, delete it first.";
        }

        if (_changedMeanwhile > 0)
            yield return $"Left {Progress.Entries(_changedMeanwhile)} that clients wrote or deleted meanwhile.";
        if (isDryRun)
            yield return "Nothing was written.";
    }

    private long Count(RevertAction action) => _counts.GetValueOrDefault(action);

    /// <summary>Shows the progress of whichever side is ahead. The ring may have none of the keys.</summary>
    private T Counted<T>(T entry, int index)
    {
        progress.Show(_compared = Math.Max(_compared, index + 1L), share: null);
        return entry;
    }

    private async Task TakeAllAsync(IAsyncEnumerable<RevertStep> all)
    {
        var (steps, size) = (new List<RevertStep>(), 0L);
        await foreach (var step in all)
        {
            steps.Add(step);
            size += (step.Current?.Value.Length ?? 0L) + (step.Saved?.Value.Length ?? 0L);
            if (steps.Count < MaxSteps && size < MaxSize)
                continue;
            await TakeAsync(steps);
            (steps, size) = ([], 0);
        }

        await TakeAsync(steps);
    }

    private async Task TakeAsync(List<RevertStep> steps)
    {
        if (isDryRun)
        {
            steps.ForEach(step => _counts[step.Action] = Count(step.Action) + 1);
            print(steps.SelectMany(step => step.ToLinesWithValues()));
            return;
        }

        var delayed = await ApplyAsync(steps);
        if (delayed.Count > 0)
        {
            progress.Note(
                $"Waiting up to 60 s for {Progress.Entries(delayed.Count)} that a jump of the clocks has expired.");
        }

        for (; delayed.Count > 0; delayed = await ApplyAsync(delayed))
        {
            using var pause = new PeriodicTimer(PauseForEarlyExpiry, time);
            await pause.WaitForNextTickAsync();
        }
    }

    /// <returns>The steps whose keys do not count as absent yet.</returns>
    private async Task<List<RevertStep>> ApplyAsync(List<RevertStep> steps)
    {
        var results = await WriteAsync([.. steps.Where(step => step.Action != RevertAction.Leave)]);
        print([.. steps.Select(step => Settle(step, results.GetValueOrDefault(step.Key))).OfType<string>()]);
        var failed = results.Values
            .Where(result => result.Error is not null && !ImportBatch.IsDelayed(result)).ToList();
        if ((failed.Find(result => result.Outcome == KvOutcome.Unknown) ?? failed.FirstOrDefault()) is { } first)
        {
            progress.Note($"{Progress.Entries(failed.Count)} failed, such as {Cells.Quote(first.Key)}.");
            throw first.Error!;
        }

        return steps.FindAll(step => results.TryGetValue(step.Key, out var result) && ImportBatch.IsDelayed(result));
    }

    private async Task<Dictionary<string, KvResult>> WriteAsync(List<RevertStep> steps)
    {
        if (steps.Count == 0)
            return [];
        await _ringTime.RefreshAsync();
        _hasBegun = true;
        var results = await client.BatchAsync(steps.Select(step => step.Operation(_ringTime)));
        return results.ToDictionary(result => result.Key, StringComparer.Ordinal);
    }

    /// <param name="result">Null if nothing was sent.</param>
    /// <returns>The step's line; null if its write has failed.</returns>
    private string? Settle(RevertStep step, KvResult? result)
    {
        if (result?.Error is not null)
            return null;
        if (result is { Outcome: not KvOutcome.Succeeded })
            return LeaveChanged(step.Key);
        if (step.Action == RevertAction.Create)
        {
            _guard!.Cover(step.Key);
            if (result?.Version is { } version)
                _guard.NoteCreated(step.Key, version);
        }

        _counts[step.Action] = Count(step.Action) + 1;
        return result is null ? $"{step.ToLine()}\texpires" : step.ToLine();
    }

    private string LeaveChanged(string key)
    {
        _changedMeanwhile++;
        return $"leave\t{Escaping.Field(key)}\tchanged meanwhile";
    }
}
