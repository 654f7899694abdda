namespace KvNode.Transactions.Rules;

/// <summary>Goes through this node's own live rows in a range of hidden keys, without their values.</summary>
internal sealed class OwnRows((Key Start, Key End) range, Registers registers)
{
    private const int PageBytes = 1 << 20;

    private Key? _after;

    public bool HasMore { get; private set; } = true;

    /// <returns>The next page's rows whose keys this node replicates, with the sizes of their values.</returns>
    /// <exception cref="StepFailedException">The table fails.</exception>
    public async Task<List<(Entry Entry, int Size)>> NextAsync()
    {
        var host = registers.Host;
        var scan = new ScanPage(
            _after ?? range.Start, _after is not null, range.End, host.Clock.ExpiryTime, host.SweepPage, PageBytes);
        var reply = await host.AskOwnAsync(scan with { KeysOnly = true, WantsSizes = true });
        if (reply is not ScannedPage page)
            throw registers.Failure(((ReplicaFailed)reply).Reason);
        _after = page.Next;
        HasMore = page.Next is not null;
        return [.. page.Entries.Select((entry, i) => (entry, page.Sizes![i])).Where(row => host.Owns(row.entry.Key))];
    }
}
