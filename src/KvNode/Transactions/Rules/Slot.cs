namespace KvNode.Transactions.Rules;

/// <summary>
/// A hidden key that records the outcome of one transaction after another. It is only written conditionally, so if a
/// commit and an abort race, only one of them applies.
/// </summary>
internal sealed class Slot(ushort number, Registers registers)
{
    private readonly Key _key = HiddenKeys.Slot(number);

    /// <inheritdoc cref="Registers.WriteAsync"/>
    public Task<ClientReply> CommitAsync(Commit commit) =>
        registers.WriteAsync(_key, Condition.Match(commit.Id), commit.ToBytes());

    /// <summary>Aborts the slot's last transaction if it is running, and settles it if it has committed.</summary>
    /// <param name="known">The slot's probable tag, which saves a read; null = not known. Pass a tag only if the slot
    /// was open under it, or held a commit that is settled.</param>
    /// <returns>The slot's new tag, which is the id for its next transaction. No other caller gets the same.</returns>
    public async Task<Version> ReopenAsync(Version? known)
    {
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
        var outcome = new Outcome(number, commit.Id, commit);
        await Fork.WhenAll(commit.Entries.Keys.Select(Task (key) => registers.SettleUnlessGoneAsync(key, outcome)));
        return record;
    }

    private Task<ClientReply> OpenAsync(Version? tag) =>
        registers.WriteAsync(_key, tag is { } present ? Condition.Match(present) : Condition.Absent, default);
}
