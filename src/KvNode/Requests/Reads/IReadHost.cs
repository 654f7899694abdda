namespace KvNode.Requests;

/// <summary>Carries the messages of a <see cref="PlainRead"/>. No method calls back before it has returned.</summary>
internal interface IReadHost
{
    /// <summary>By the clock of <see cref="ReplicaRequest.Deadline"/>.</summary>
    TimeSpan Now { get; }

    /// <summary>Arranges for <see cref="PlainRead.OnHedgeDue"/>.</summary>
    void ScheduleHedge(TimeSpan due);

    /// <summary>Arranges for <see cref="PlainRead.OnDeadline"/>.</summary>
    void ScheduleDeadline();

    /// <summary>The answer goes to <see cref="PlainRead.OnAnswer"/>.</summary>
    void Ask(int round, int replica, ReplicaRequest request);

    void Answer(ClientReply reply);
}
