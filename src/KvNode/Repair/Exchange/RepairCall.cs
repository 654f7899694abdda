using KvNode.Peers;

namespace KvNode.Repair.Exchange;

/// <summary>One request of a repair to a node. It receives its own answer.</summary>
internal sealed class RepairCall(RingMember node, ReplicaRequest request) : ReplyRef
{
    private readonly TaskCompletionSource<ReplicaReply> _reply = new();
    private Peer _peer = null!;
    private int _breaks;

    public RingMember Node => node;

    public ReplicaRequest Request => request;

    public Task<ReplicaReply> Reply => _reply.Task;

    /// <summary>Why the node has not done what was asked; null = it has. Only for an answered call.</summary>
    public string? Fault => Reply.Result switch
    {
        ReplicaFailed failed => $"{node}: {failed.Reason}",
        OtherRing => $"{node}: has a different ring version (if this lasts, read that node's log)",
        _ => null,
    };

    /// <summary>The request or its answer may have been lost on the way.</summary>
    public bool IsCutOff => _peer.Breaks != _breaks;

    protected override IActorRef Owner => _peer.Replicas;

    public void Send(Peer peer, ulong ring, TimeSpan deadline)
    {
        _peer = peer;
        _breaks = peer.Breaks;
        peer.Replicas.Tell(request with { Ring = ring, Deadline = deadline }, this);
    }

    public void Fail(string reason) => _reply.TrySetResult(new ReplicaFailed(reason));

    /// <exception cref="RepairException">The call has failed.</exception>
    public T Answer<T>()
        where T : ReplicaReply => Fault is { } fault ? throw new RepairException(fault) : (T)Reply.Result;

    protected override void OnMessage(object message, IActorRef? sender) =>
        _reply.TrySetResult((ReplicaReply)message);
}
