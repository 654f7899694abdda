namespace KvNode.Transactions.Rules;

/// <summary>
/// Runs the verified transactions of a group one after another, in memory. What they write makes up one commit, in
/// which a key has one entry and one tag.
/// </summary>
internal sealed class CommitDraft(Roster roster, Quorum quorum)
{
    private readonly List<(QueuedTransaction Transaction, ClientReply Reply)> _held = [];

    /// <summary>The keys whose new tag is in an answer. That tag must never stand for another value.</summary>
    private readonly HashSet<Key> _sealed = [];

    public Dictionary<Key, Entry> Entries { get; } = [];

    /// <summary>What the keys of <see cref="Entries"/> hold until the commit.</summary>
    public IEnumerable<Entry> Replaced => Entries.Keys.Select(key => roster[key].Entry!);

    public HashSet<QueuedTransaction> Writers { get; } = [];

    /// <summary>The answers that are true only if the commit succeeds.</summary>
    public IEnumerable<(QueuedTransaction Transaction, ClientReply Reply)> Answers =>
        _held.Select(one => (one.Transaction, WithoutReplacedTags(one.Transaction, one.Reply)));

    /// <summary>Readers come last, since they would seal the keys for the writers after them.</summary>
    public void RunTransactions()
    {
        foreach (var transaction in roster.Transactions.OrderBy(transaction => !transaction.Writes).ToList())
            Run(transaction);
    }

    private void Run(QueuedTransaction transaction)
    {
        var refusal = roster.Refusal(transaction);
        if (refusal is null && transaction.Operations.Any(one => one.Writes && _sealed.Contains(one.Key)))
        {
            transaction.WasSealedOut = true;
            roster.Remove(transaction);
            return;
        }

        var reply = refusal ?? Apply(transaction);
        var changed = transaction.Operations.Where(one => Entries.ContainsKey(one.Key)).ToList();
        _sealed.UnionWith(changed.Where(one => one.Verb != TransactionVerb.Add).Select(one => one.Key));
        if (changed.Count > 0)
            _held.Add((transaction, reply));
        else
            roster.Answer(transaction, reply);
    }

    private Committed Apply(QueuedTransaction transaction)
    {
        if (transaction.Writes)
            Writers.Add(transaction);
        return new Committed([.. transaction.Operations.Select(ResultOf)], quorum.Ack, quorum.From);
    }

    private Entry? ResultOf(TransactionOperation operation) => operation.Writes
        ? Entries[operation.Key] = roster[operation.Key].Write(operation)
        : roster[operation.Key].Live;

    /// <summary>Only an add's entry can be replaced, since any other write seals its key.</summary>
    private ClientReply WithoutReplacedTags(QueuedTransaction transaction, ClientReply reply)
    {
        if (reply is not Committed committed)
            return reply;
        return committed with { Untagged = [.. Enumerable.Range(0, transaction.Operations.Count).Where(IsReplaced)] };

        bool IsReplaced(int index) => transaction.Operations[index] is { Verb: TransactionVerb.Add, Key: var key }
            && !ReferenceEquals(committed.Results[index], Entries[key]);
    }
}
