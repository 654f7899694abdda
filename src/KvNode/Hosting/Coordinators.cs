using Akka.Actor;
using KvHttp.Front;
using KvMessages.Client;
using KvNode.Ranges;
using KvNode.Requests;

namespace KvNode.Hosting;

/// <summary>Gives each of the front's requests the coordinator of its kind.</summary>
internal sealed class Coordinators(Replication shared, RangeSource ranges) : ICoordinators
{
    /// <summary>Null until the first request.</summary>
    private volatile RequestParent? _parent;

    public int Count => _parent?.Count ?? 0;

    /// <inheritdoc cref="RequestParent.Ended"/>
    public Task Ended => _parent?.Ended ?? Task.CompletedTask;

    public void Start(IActorContext front, ClientRequest request, IActorRef replyTo)
    {
        var parent = _parent ??= new RequestParent(front);
        if (request is GetEntity get)
            parent.Spawn(ReadCoordinator.Props(get, replyTo, shared));
        else
            // The clock may have to save its ceiling before it stamps.
            parent.Spawn(WriteCoordinator.Props(request, replyTo, shared), mayBlock: true);
    }

    public void StopAll() => _parent?.Stop();

    public Props OfRange(RangeEntities range, IActorRef replyTo) =>
        RangeCoordinator.Props(range, replyTo, shared, ranges);
}
