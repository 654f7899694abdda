namespace KvNode.Ballots;

/// <summary>A request's place in its key's queue. Only <see cref="KeyQueues"/> changes it, under its lock.</summary>
internal sealed class Turn(ClientRequest request, long number, TimeSpan until, Action<object> tell)
{
    public ClientRequest Request => request;

    /// <summary>Counts this node's requests, for all keys, in the order of arrival.</summary>
    public long Number => number;

    /// <summary>The request's deadline.</summary>
    public TimeSpan Until => until;

    public LinkedListNode<Turn> ListNode => field ??= new LinkedListNode<Turn>(this);

    /// <summary>The increment is part of a sum that a replica may hold.</summary>
    public bool IsTaken { get; set; }

    /// <summary>The increment's client waits no longer.</summary>
    public bool IsWithdrawn { get; set; }

    public void Tell(object message) => tell(message);
}
