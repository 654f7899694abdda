using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// The requests of a <see cref="BatchCoordinator"/>: gets, and puts and deletes without a condition. It holds each
/// one's memory until that is released. Dispose it when the actor has ended.
/// </summary>
internal sealed class BatchPlan : IActorProducer<BatchCoordinator>, IDisposable
{
    private readonly BatchedRequest?[] _requests;
    private readonly Action<UnfinishedWrite> _finishByBallot;
    private readonly Action<int> _countSharers;

    /// <param name="requests">At least one.</param>
    /// <param name="finishByBallot">Takes over a write that only a ballot can finish.</param>
    /// <param name="countSharers">Gets each change in the number of open requests beyond the first.</param>
    public BatchPlan(
        IReadOnlyList<BatchedRequest> requests, Replication replication, Action<UnfinishedWrite> finishByBallot,
        Action<int> countSharers)
    {
        (Replication, _finishByBallot, _countSharers, Open) =
            (replication, finishByBallot, countSharers, requests.Count);
        _requests = [.. requests];
        foreach (var (request, _) in requests)
            request.Memory?.Share();
        countSharers(Open - 1);
    }

    public Replication Replication { get; }

    public int Count => _requests.Length;

    /// <summary>The requests that are not released.</summary>
    public int Open { get; private set; }

    public ClientRequest RequestAt(int index) => _requests[index]!.Value.Request;

    /// <summary>Chooses the request's replicas from the current ring.</summary>
    public IRunningRequest Prepare(int index, ICoordinator coordinator)
    {
        var (request, replyTo) = _requests[index]!.Value;
        return request is GetEntity get
            ? new RunningRead(new ReadPlan(get, replyTo, Replication, Replication.Ring), coordinator)
            : new RunningWrite(new WritePlan(request, replyTo, Replication, _finishByBallot), coordinator);
    }

    public void Release(int index)
    {
        if (_requests[index] is not { Request: var request })
            return;
        _requests[index] = null;
        request.Memory?.Dispose();
        if (--Open > 0)
            _countSharers(-1);
    }

    public void Dispose()
    {
        for (var index = 0; Open > 0; index++)
            Release(index);
    }

    public ActorBase Produce() => new BatchCoordinator(this);
}
