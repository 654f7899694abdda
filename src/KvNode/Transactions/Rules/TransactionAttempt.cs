namespace KvNode.Transactions.Rules;

/// <summary>
/// One try of a transaction, in the order of the protocol. A plain write simply overwrites an intent, so the attempt
/// sets all its intents and then verifies them. It takes effect between these two steps.
/// </summary>
/// <param name="locksReads">Also writes intents on the keys that it only reads.</param>
internal sealed class TransactionAttempt(TransactionRequest request, Registers registers, Version age, bool locksReads)
{
    private readonly IProcedureHost _host = registers.Host;
    private readonly Outcomes _outcomes = new(registers);
    private readonly TimeSpan _began = registers.Host.Now;

    private readonly TransactionKey[] _keys =
        [.. request.Operations.Select(one => new TransactionKey(one, locksReads || one.Writes, registers.Host.Clock))];

    /// <summary>
    /// The slot, once it is taken. Its <see cref="OwnSlot.Id"/> is the slot's last known tag, with which the cleanup
    /// can reopen the slot without reading it first.
    /// </summary>
    private OwnSlot? _slot;

    private Intent? _intent;
    private bool _isSettled;

    /// <summary>What the attempt is doing, in words for a failure's message.</summary>
    public string Doing { get; private set; } = "reading the keys";

    public bool MayBeCommitted { get; private set; }

    /// <summary>
    /// A key had no row at both of its reads, but the attempt has taken half of the tombstones' grace period. It must
    /// start over, since the key may have been written, deleted and purged between the reads.
    /// </summary>
    public bool HasOutlastedGrace { get; private set; }

    private KeyReader Reader => field ??= new KeyReader(registers, _outcomes);

    private IEnumerable<TransactionKey> WrittenKeys => _keys.Where(key => key.Operation.Writes);

    /// <returns>Null if the transaction has to start over.</returns>
    /// <exception cref="StepFailedException">See <see cref="MayBeCommitted"/>.</exception>
    public async Task<ClientReply?> RunAsync()
    {
        await Fork.WhenAll(_keys.Where(key => key.Operation.HasCondition || !key.NeedsIntent).Select(ReadAsync));
        if (Refusal() is { } early)
            return early;
        if (Array.Exists(_keys, key => key.NeedsIntent) && await WriteIntentsAsync() is { } refusal)
            return refusal;

        Doing = "verifying the keys";
        var views = request.Writes ? await registers.ReadViewsAsync() : ViewList.Empty;
        var takesEffectAt = _host.Clock.ExpiryTime;
        if (Array.IndexOf(await Fork.WhenAll(_keys.Select(VerifyAsync)), false) >= 0)
            return null;
        Array.ForEach(_keys, key => key.KnownAt = takesEffectAt);
        if (Refusal() is { } late)
            return late;
        if (!request.Writes)
            return Results(commit: null);

        Doing = "keeping the present values for a snapshot";
        await Images.KeepAsync(registers, views, [.. WrittenKeys.Select(key => key.Entry!)], takesEffectAt);
        return await CommitAsync() is { } commit ? Results(commit) : null;
    }

    /// <summary>Reopens and returns the slot, and removes the intents. Call it once, after any run.</summary>
    public async Task CleanUpAsync(Registers cleanup)
    {
        if (_slot is not { } slot)
            return;
        Version? id = null;
        if (_intent is not null)
            await TryAsync(async () => id = await new Slot(slot.Number, cleanup).ReopenAsync(slot.Id));
        _host.ReturnSlot(slot with { Id = id });
        // Reopening the slot has settled any commit, so the remaining intents can be removed as aborted. If the
        // reopening has failed, that is safe only if the attempt has certainly not committed.
        if (_intent is { } intent && !_isSettled && (id is not null || !MayBeCommitted))
        {
            var locked = _keys.Where(key => key.MayHaveIntent).Select(key => key.Key);
            await TryAsync(() => Outcome.Aborted(intent).SettleAsync(cleanup, locked));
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

    private async Task ReadAsync(TransactionKey key) => key.Entry = await Reader.GetAsync(key.Key);

    /// <returns>Null once all intents are written; otherwise the client's refusal.</returns>
    private async Task<ClientReply?> WriteIntentsAsync()
    {
        Doing = "opening a record for the outcome";
        if (!_host.AllowsIntents && await _host.RaiseLevelAsync(registers.TimeLeft) is { } refusal)
            return refusal;
        _slot = await _host.TakeSlotAsync(registers.TimeLeft)
            ?? throw registers.Failure($"this node was busy with {HiddenKeys.SlotsPerNode} other transactions");
        _slot = _slot with { Id = _slot.Id ?? await new Slot(_slot.Number, registers).ReopenAsync(known: null) };
        _intent = new Intent(_slot.Number, _slot.Id.Value, age);

        Doing = "locking the keys";
        var refusals =
            await Fork.WhenAll(_keys.Where(key => key.NeedsIntent).Select(key => WriteIntentAsync(key, _intent)));
        return Array.Find(refusals, one => one is not null) ?? Refusal();
    }

    /// <returns>Null once the key has the intent. If a condition proves false meanwhile, it returns the refusal at
    /// once, since rivals would otherwise wait for an attempt that cannot commit.</returns>
    private async Task<ClientReply?> WriteIntentAsync(TransactionKey key, Intent own)
    {
        for (Outcome? outcome = null; ;)
        {
            var known = outcome;
            key.MayHaveIntent = true;
            var entry = await registers.AmendAsync(key.Key, basis => WithOwnIntent(known?.Settle(basis) ?? basis, own));
            if (entry.Intent == own)
            {
                (key.Entry, key.FutureTag) = (entry.WithoutIntent(), entry.Version);
                return null;
            }

            key.MayHaveIntent = false;
            outcome = await _outcomes.LearnAsync(entry.Intent!, own);
            if (key.Operation.HasCondition)
                key.Entry = await Reader.ReadAgainAsync(key.Key, outcome, willAmend: true);
            if (Refusal() is { } refusal)
                return refusal;
        }
    }

    private static Entry WithOwnIntent(Entry basis, Intent own) => basis.Intent is null ? basis.WithIntent(own) : basis;

    private async Task<bool> VerifyAsync(TransactionKey key)
    {
        if (key.NeedsIntent)
            return (await registers.ReadAsync(key.Key))?.Intent == _intent;
        var (first, second) = (key.Entry, await Reader.GetAsync(key.Key, _intent));
        if (first is null && second is null)
        {
            HasOutlastedGrace = _host.Now - _began >= _host.Grace / 2;
            return !HasOutlastedGrace;
        }

        return first?.Tag == second?.Tag && first?.IsTombstone == second?.IsTombstone;
    }

    /// <returns>Null if the transaction was aborted first.</returns>
    private async Task<Commit?> CommitAsync()
    {
        Doing = "committing";
        var entries = WrittenKeys.ToDictionary(key => key.Key, key => key.NewEntry());
        var commit = new Commit(_intent!.Id, entries);
        var reply = await new Slot(_intent.Slot, registers).CommitAsync(commit);
        if (reply is ConditionFailed)
            return null;
        MayBeCommitted = true;
        if (reply is not Written written)
            throw new StepFailedException(reply);

        Doing = "storing the committed values";
        var locked = _keys.Where(key => key.NeedsIntent).Select(key => key.Key);
        await new Outcome(_intent.Slot, _intent.Id, commit).SettleAsync(registers, locked);
        (_slot, _isSettled) = (_slot! with { Id = written.Version }, true);
        return commit;
    }

    /// <summary>One false condition refuses the transaction, so the keys need not be read at the same moment.</summary>
    private ClientReply? Refusal()
    {
        if (Array.FindIndex(_keys, key => key.IsRefused) is var index and >= 0)
            return new TransactionRefused(index, _keys[index].Live?.Tag, _host.Quorum.Ack, _host.Quorum.From);
        var bytes = _keys.Sum(key => (long)(key.Live?.Value.Length ?? 0));
        return bytes > request.MaxResultSize ? new ResultsTooLarge(bytes) : null;
    }

    private Committed Results(Commit? commit) => new(
        [.. _keys.Select(key => key.Operation.Writes ? commit!.Entries[key.Key] : key.Live)],
        _host.Quorum.Ack, _host.Quorum.From);
}
