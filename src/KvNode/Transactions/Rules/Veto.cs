namespace KvNode.Transactions.Rules;

/// <summary>
/// Lets a <see cref="TransactionAttempt"/> commit although it cannot serve the open views, because their list or an
/// image has no majority. It ends all those views instead, by giving any one veto key a new tag. A view remembers the
/// <see cref="DigestAsync">digest</see> of the tags from before it opened, and each page compares that.
/// </summary>
internal sealed class Veto(Registers registers)
{
    private readonly IProcedureHost _host = registers.Host;

    /// <summary>The failure of a step that the attempt has gone on without; null = no veto is due.</summary>
    private StepFailedException? _skipped;

    /// <summary>Covers every veto that was cast before the call.</summary>
    /// <returns>0 if there has been none.</returns>
    public static async Task<ulong> DigestAsync(Registers registers)
    {
        var (start, end) = HiddenKeys.Vetoes;
        var reply = await registers.RunAsync(
            new RangeEntities(start, end, HiddenKeys.VetoKeys, IsCluster: true, default, default));
        var vetoes = (reply as RangeChunk ?? throw new StepFailedException(reply)).Entries;
        // Two ballots never share a version, so a tag also tells its key.
        return vetoes.Count == 0
            ? 0
            : XxHash64.Hash([.. vetoes.SelectMany(veto => Fields.BytesOf(veto.Tag.Value))]) | 1;
    }

    /// <summary>
    /// Runs a step on behalf of the views. If it fails while its key has no majority, a veto is due instead. Any other
    /// failure is passed on, so that overload ends no view.
    /// </summary>
    public async Task TryAsync(Key key, Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (StepFailedException failure) when (!_host.HasMajority(key))
        {
            _skipped = failure;
        }
    }

    /// <summary>Call it after all intents are written, and before the commit.</summary>
    /// <param name="slot">The attempt's. Attempts that run at the same time prefer different keys by it.</param>
    public async Task CastIfDueAsync(ushort slot)
    {
        if (_skipped is not { } skipped)
            return;
        var first = (int)(HiddenKeys.Slot(slot).Hash % HiddenKeys.VetoKeys);
        var key = Enumerable.Range(first, HiddenKeys.VetoKeys)
            .Select(number => HiddenKeys.Veto(number % HiddenKeys.VetoKeys))
            .FirstOrDefault(_host.HasMajority) ?? throw skipped;
        // A ballot, since a plain write could hide behind a higher version that an opening view has seen already.
        await registers.AmendAsync(key, basis => Entry.Put(key, basis.Version, default));
        _host.Count(TransactionEvent.Veto);
    }
}
