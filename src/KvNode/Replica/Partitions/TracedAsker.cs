using System.Diagnostics;

namespace KvNode.Replica.Partitions;

/// <summary>
/// Wraps the sender of a traced request, and ends the replica's span when the answer is sent. A request that is dropped
/// as late leaves no span.
/// </summary>
internal sealed class TracedAsker : ReplyRef
{
    private readonly IActorRef _asker;
    private readonly Activity? _span;

    public TracedAsker(IActorRef asker, ReplicaRequest request)
    {
        _asker = asker;
        _span = Spans.BeginUnder(request.Trace, "kv.replica", ActivityKind.Server);
        _span?.SetTag("kv.partition", request.Key.Partition);
    }

    protected override IActorRef Owner => _asker;

    protected override void OnMessage(object message, IActorRef? sender)
    {
        _span?.SetTag("kv.answer", message.GetType().Name);
        _span?.Dispose();
        _asker.Tell(message, sender);
    }
}
