namespace KvNode.Transactions.Rules;

/// <summary>
/// A hidden key that records the outcome of one transaction after another. It is only written conditionally, so if a
/// commit and an abort race, only one of them applies.
/// </summary>
internal sealed class Slot(ushort number, Registers registers)
{
    private readonly Key _key = HiddenKeys.Slot(number);

    /// <summary>The keys of the last commit that was found in the slot.</summary>
    private IEnumerable<Key> _committed = [];

    /// <summary>Whether an outage keeps it from being reopened, although other slots may work.</summary>
    private bool IsBlocked => !_committed.Append(_key).All(registers.Host.HasMajority);

    /// <summary>Takes a slot of this node, which the caller must return.</summary>
    /// <returns>A slot with an id.</returns>
    public static async Task<OwnSlot> TakeOpenAsync(Registers registers)
    {
        for (List<ushort> blocked = []; ;)
        {
            var own = await registers.Host.TakeSlotAsync(registers.TimeLeft)
                ?? throw registers.Failure($"this node was busy with {HiddenKeys.SlotsPerNode} other transactions");
            var slot = new Slot(own.Number, registers);
            try
            {
                return own = own with { Id = own.Id ?? await slot.ReopenAsync(known: null) };
            }
            catch (StepFailedException) when (slot.IsBlocked && !blocked.Contains(own.Number))
            {
                blocked.Add(own.Number);
            }
            finally
            {
                if (own.Id is null)
                    registers.Host.ReturnSlot(own);
            }
        }
    }

    /// <summary>The step has an empty value so far, and so would reopen the slot.</summary>
    public PreparedStep PrepareCommit(Version id) => registers.PrepareWrite(_key, id);

    /// <param name="prepared">From <see cref="PrepareCommit"/>; null = there is none.</param>
    /// <param name="besideAccept">Is called once that ballot has its promises, just before it writes.</param>
    /// <returns><see cref="Written"/>, or a failure with an unknown outcome. Null if nothing is committed, because the
    /// attempt was aborted or the slot has lost its majority, so that another attempt may succeed.</returns>
    public async Task<ClientReply?> CommitAsync(Commit commit, PreparedStep? prepared, Action besideAccept)
    {
        try
        {
            var value = commit.ToBytes();
            if (prepared is not null && await prepared.AwaitPromisesAsync())
                besideAccept();
            var reply = await registers.WriteAsync(_key, Condition.Match(commit.Id), value, prepared);
            return reply is ConditionFailed ? null : reply;
        }
        catch (StepFailedException) when (IsBlocked)
        {
            return null;
        }
    }

    /// <summary>Aborts the slot's last transaction if it is running, and settles it if it has committed.</summary>
    /// <param name="known">The slot's probable tag, which saves a read; null = not known. Pass a tag only if the slot
    /// was open under it, or held a commit that is settled.</param>
    /// <param name="prepared">From <see cref="PrepareCommit"/>, for that tag. Unless it is spent, its ballot reopens
    /// the slot, since another one would have to wait for it.</param>
    /// <returns>The slot's new tag, which is the id for its next transaction. No other caller gets the same.</returns>
    public async Task<Version> ReopenAsync(Version? known, PreparedStep? prepared = null)
    {
        if (prepared?.TryRun() is { } early)
        {
            // That ballot has the transaction's deadline, so its failure is not final.
            if (await early is Written reopened)
                return reopened.Version;
            known = null;
        }

        for (; ; known = null)
        {
            var tag = known ?? (await SettleAsync() is { IsTombstone: false } record ? record.Tag : null);
            if (await OpenAsync(tag) is Written written)
                return written.Version;
        }
    }

    /// <summary>Settles and removes a commit, if there is one. It leaves a running transaction alone.</summary>
    public async Task FinishAsync()
    {
        if (await SettleAsync() is { Value.IsEmpty: false } record && await OpenAsync(record.Tag) is Written)
            registers.Host.Count(TransactionEvent.Recovery);
    }

    /// <returns>The slot's entry. If that is a commit, it is settled.</returns>
    private async Task<Entry?> SettleAsync()
    {
        var record = await registers.ReadAsync(_key);
        if (Commit.In(record) is not { } commit)
            return record;
        _committed = commit.Entries.Keys;
        var outcome = new Outcome(number, commit.Id, commit);
        await Fork.WhenAll(commit.Entries.Keys.Select(Task (key) => registers.SettleUnlessGoneAsync(key, outcome)));
        return record;
    }

    private Task<ClientReply> OpenAsync(Version? tag) =>
        registers.WriteAsync(_key, tag is { } present ? Condition.Match(present) : Condition.Absent, default);
}
