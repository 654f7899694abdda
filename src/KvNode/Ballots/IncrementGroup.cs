using KvMessages;
using KvMessages.Client;

namespace KvNode.Ballots;

/// <summary>
/// The queued increments that the one with the turn, their <em>leader</em>, writes as one entry. The members and their
/// sums belong to that attempt: all share its fate, and only those of a dead attempt are added up again.
/// </summary>
internal sealed class IncrementGroup
{
    private readonly KeyQueues _queues;
    private readonly Turn _leader;
    private readonly IReadOnlyList<Turn> _members;
    private readonly Sums _sums;

    /// <param name="live">The value of the ballot's firm basis; null = none.</param>
    /// <param name="doneAt">When the write will probably end. An increment with an earlier deadline is left out, since
    /// its client can repeat one that was not applied, but not one with an unknown outcome.</param>
    public IncrementGroup(KeyQueues queues, Turn leader, Entry? live, TimeSpan doneAt)
    {
        (_queues, _leader, _members) = (queues, leader, queues.TakeIncrements(leader, doneAt));
        _sums = new Sums(live, [.. _members.Select(member => (AddEntity)member.Request)]);
    }

    /// <inheritdoc cref="Sums.Put"/>
    public PutEntity? Put => _sums.Put;

    /// <summary>The members' last deadline.</summary>
    public TimeSpan Until => _members.Max(member => member.Until);

    /// <summary>No replica holds the sum, or it can never surface. The members wait for a ballot again.</summary>
    public void Disband() => _queues.PutBack(_members);

    /// <summary>Gives the members their answers.</summary>
    /// <param name="arrivals">See <see cref="Observation.Arrivals"/>. A group that writes nothing has not shown that
    /// its basis was still current when later members arrived, so those stay in the queue.</param>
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
