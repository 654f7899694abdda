using KvNode.Logging;

namespace KvNode.Transactions.Rules;

/// <summary>
/// How a <see cref="TransactionAttempt"/> ends once it has taken a slot: it commits and settles its keys, or removes
/// its intents. Either way it returns the slot.
/// </summary>
internal sealed class Conclusion(Roster roster, Registers registers, OwnSlot slot, Intent intent, TransactionKey? pivot)
{
    private readonly IProcedureHost _host = registers.Host;

    /// <summary>The ballots that will settle the keys, which are prepared while the commit is written.</summary>
    private readonly Dictionary<TransactionKey, PreparedStep> _settling = [];

    /// <summary>
    /// Its <see cref="OwnSlot.Id"/> is the slot's last known tag, with which the cleanup can reopen the slot without
    /// reading it first.
    /// </summary>
    private OwnSlot _slot = slot;

    /// <summary>The ballot that will commit. If there is nothing to commit, the cleanup takes it over.</summary>
    private PreparedStep? _committing;

    public bool MayBeCommitted { get; private set; }

    /// <summary>The pivot, if another write has replaced its intent before it was settled.</summary>
    public Key? BusyKey { get; private set; }

    private Slot Slot => new(intent.Slot, registers);

    /// <summary>
    /// Prepares the commit while the keys are verified. Those reads usually end first, since a prepare needs a sync. If
    /// not, the ballot does not wait for them, since a rival's abort would have to wait too.
    /// </summary>
    public void PrepareEarly()
    {
        _committing = Slot.PrepareCommit(intent.Id);
        _ = _committing.ReleaseIfEarlyAsync();
    }

    /// <returns>False if nothing is committed, and the transactions have to start over.</returns>
    public async Task<bool> CommitAsync(CommitDraft draft)
    {
        // A writer whose deadline has passed over the images has been told that it is not applied.
        if (draft.Writers.Any(transaction => transaction.IsAnswered))
            return false;
        RarePaths.Note(RarePath.TransactionCommits);
        roster.Doing = "committing";
        roster.InCommit = draft.Writers;
        var commit = new Commit(intent.Id, draft.Entries);
        var outcome = new Outcome(intent.Slot, intent.Id, commit);
        if (pivot is null && _committing is not { IsSpent: false })
            _committing = Slot.PrepareCommit(intent.Id);
        var reply = await Slot.CommitAsync(commit, _committing, besideAccept: () => PrepareSettling(draft, outcome));
        if (reply is null)
            return false;
        MayBeCommitted = true;
        if (reply is not Written written)
            throw new StepFailedException(reply);

        RarePaths.Note(RarePath.TransactionCommitted);
        roster.Doing = "storing the committed values";
        var settling = Roster.StartAll(LockedKeys(), key => SettleAsync(key, outcome));
        await Fork.WhenAll(draft.Answers.Select(one => roster.AnswerOnceSettledAsync(one.Transaction, one.Reply)));
        await settling;
        if (!commit.Entries.Keys.Any(key => roster[key].MayHaveIntent))
            _slot = _slot with { Id = written.Version };
        return true;
    }

    /// <summary>Releases the ballots that were prepared to settle the keys. Call it on every exit.</summary>
    public void ReleaseKeys()
    {
        foreach (var prepared in _settling.Values)
            prepared.Release();
    }

    /// <summary>Reopens and returns the slot, and removes the intents. Call it once, after any run.</summary>
    public async Task CleanUpAsync(Registers cleanup)
    {
        Version? id = null;
        await TryAsync(async () => id = await new Slot(_slot.Number, cleanup).ReopenAsync(_slot.Id, _committing));
        _host.ReturnSlot(_slot with { Id = id });
        // Reopening the slot has settled any commit, so the remaining intents can be removed as aborted. If the
        // reopening has failed, that is safe only if the attempt has certainly not committed.
        if (id is not null || !MayBeCommitted)
        {
            var locked = roster.AllKeys.Where(key => key.MayHaveIntent);
            var aborted = Outcome.Aborted(intent);
            await TryAsync(() => Fork.WhenAll(locked.Select(key => MayBeCommitted && key.IsVerified
                ? cleanup.SettleUnlessGoneAsync(key.Key, aborted)
                : cleanup.SettleAsync(key.Key, aborted))));
        }
    }

    private static async Task TryAsync(Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (StepFailedException)
        {
            // As after a crash: readers remove aborted intents, and the slot's owners finish a commit or report it.
        }
    }

    /// <summary>
    /// The keys' promises stay open while the commit is written, so that must take no longer than their prepares. And a
    /// ballot that is released writes the old value again. So it pays only for small values.
    /// </summary>
    private void PrepareSettling(CommitDraft draft, Outcome outcome)
    {
        var entries = draft.Entries.Values.Concat(LockedKeys().Select(key => key.Entry));
        if (entries.Sum(entry => (long?)entry?.Value.Length) > _host.SmallValue)
            return;
        foreach (var key in LockedKeys())
            _settling[key] = registers.PrepareSettling(key.Key, outcome);
    }

    private IEnumerable<TransactionKey> LockedKeys() => roster.AllKeys.Where(key => key.MayHaveIntent && key.IsReady);

    /// <summary>
    /// A ballot for the pivot would lose to its plain writer again and again. That writer has probably removed the
    /// intent already.
    /// </summary>
    private async Task SettleAsync(TransactionKey key, Outcome outcome)
    {
        if (key != pivot)
            await registers.SettleAsync(key.Key, outcome, _settling.GetValueOrDefault(key));
        else if ((await registers.SettleUnlessGoneAsync(key.Key, outcome))?.Tag > key.FutureTag)
            BusyKey = key.Key;
        key.MayHaveIntent = false;
    }
}
