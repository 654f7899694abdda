namespace KvNode.Transactions.Rules;

/// <summary>
/// Finishes the commits that stay in the slots of which this node is a replica. Their coordinators have probably died;
/// if one is only slow, no harm is done.
/// </summary>
internal sealed class CommitRecovery
{
    /// <summary>The tags of the commits that the last round has found.</summary>
    private HashSet<Version> _seen = [];

    /// <summary>Runs one round, which finishes the commits that the previous round has already seen.</summary>
    /// <exception cref="StepFailedException">A commit may be left.</exception>
    public async Task RunAsync(Registers registers)
    {
        var commits = new List<Entry>();
        for (var rows = new OwnRows(HiddenKeys.Slots, registers); rows.HasMore;)
            commits.AddRange((await rows.NextAsync()).Where(row => row.Size > 0).Select(row => row.Entry));
        var overdue = commits.FindAll(commit => _seen.Contains(commit.Tag));
        _seen = [.. commits.Select(commit => commit.Tag)];
        var slots = overdue.Select(commit => new Slot(HiddenKeys.NumberOf(commit.Key), registers));
        await Fork.WhenAll(slots.Select(slot => slot.FinishAsync()));
    }
}
