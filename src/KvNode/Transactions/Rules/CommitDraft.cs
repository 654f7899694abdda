namespace KvNode.Transactions.Rules;

/// <summary>
/// Runs the verified members of a group one after another, in memory. What they write makes up one commit, in which a
/// key has one entry and one tag.
/// </summary>
internal sealed class CommitDraft(Roster roster, Quorum quorum)
{
    private readonly List<(Member Member, ClientReply Reply)> _held = [];

    /// <summary>The keys whose new tag is in an answer. That tag must never stand for another value.</summary>
    private readonly HashSet<Key> _sealed = [];

    public Dictionary<Key, Entry> Entries { get; } = [];

    public HashSet<Member> Writers { get; } = [];

    /// <summary>The answers that are true only if the commit succeeds.</summary>
    public IEnumerable<(Member Member, ClientReply Reply)> Answers =>
        _held.Select(one => (one.Member, WithoutReplacedTags(one.Member, one.Reply)));

    /// <summary>Readers come last, since they would seal the keys for the writers behind them.</summary>
    public void RunMembers()
    {
        foreach (var member in roster.Members.OrderBy(member => !member.Writes).ToList())
            Run(member);
    }

    private void Run(Member member)
    {
        var refusal = roster.Refusal(member);
        if (refusal is null && member.Operations.Any(one => one.Writes && _sealed.Contains(one.Key)))
        {
            member.WasSealedOut = true;
            roster.Remove(member);
            return;
        }

        var reply = refusal ?? Apply(member);
        var changed = member.Operations.Where(one => Entries.ContainsKey(one.Key)).ToList();
        _sealed.UnionWith(changed.Where(one => one.Verb != TransactionVerb.Add).Select(one => one.Key));
        if (changed.Count > 0)
            _held.Add((member, reply));
        else
            roster.Answer(member, reply);
    }

    private Committed Apply(Member member)
    {
        if (member.Writes)
            Writers.Add(member);
        return new Committed([.. member.Operations.Select(ResultOf)], quorum.Ack, quorum.From);
    }

    private Entry? ResultOf(TransactionOperation operation) => operation.Writes
        ? Entries[operation.Key] = roster[operation.Key].Write(operation)
        : roster[operation.Key].Live;

    /// <summary>Only an add's entry can be replaced, since any other write seals its key.</summary>
    private ClientReply WithoutReplacedTags(Member member, ClientReply reply)
    {
        if (reply is not Committed committed)
            return reply;
        return committed with { Untagged = [.. Enumerable.Range(0, member.Operations.Count).Where(IsReplaced)] };

        bool IsReplaced(int index) => member.Operations[index] is { Verb: TransactionVerb.Add, Key: var key }
            && !ReferenceEquals(committed.Results[index], Entries[key]);
    }
}
