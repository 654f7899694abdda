namespace KvNode.Ballots;

/// <summary>
/// Queued increments of one key that are written as one entry. The increment that has the turn, their <em>leader</em>,
/// holds the ballot. All members share the fate of that attempt, and are added up again only if it is dead.
/// </summary>
internal sealed class IncrementGroup
{
    private readonly KeyQueues _queues;
    private readonly Turn _leader;
    private readonly IReadOnlyList<Turn> _members;
    private readonly Sums _sums;

    /// <param name="live">The value of the ballot's firm basis; null = none.</param>
    /// <param name="doneAt">When the write will probably end. An increment with an earlier deadline is left out, so
    /// that it fails as not applied. Its client may then repeat it, which an unknown outcome would forbid.</param>
    public IncrementGroup(KeyQueues queues, Turn leader, Entry? live, TimeSpan doneAt)
    {
        _queues = queues;
        _leader = leader;
        _members = queues.TakeIncrements(leader, doneAt);
        _sums = new Sums(live, [.. _members.Select(member => (AddEntity)member.Request)]);
    }

    /// <inheritdoc cref="Sums.Put"/>
    public PutEntity? Put => _sums.Put;

    /// <summary>The members' last deadline.</summary>
    public TimeSpan Until => _members.Max(member => member.Until);

    /// <summary>Lets the members wait for another ballot. Call it only if their sum can never take effect.</summary>
    public void Disband() => _queues.PutBack(_members);

    /// <summary>Gives the members their answers.</summary>
    /// <param name="arrivals">See <see cref="Observation.Arrivals"/>. If the group writes nothing, members that arrived
    /// later stay in the queue: the value that refuses them may have been replaced before they arrived.</param>
    /// <returns>The leader's answer; null if it was left out.</returns>
    public ClientReply? Settle(ClientReply outcome, long arrivals)
    {
        if (Put is null)
            Disband();
        ClientReply? own = null;
        foreach (var (index, member) in _members.Index())
        {
            if (member == _leader)
                own = _sums.ReplyTo(index, outcome);
            else if (Put is not null || member.Number <= arrivals)
                _queues.Dismiss(member, _sums.ReplyTo(index, outcome));
        }

        return own;
    }
}
