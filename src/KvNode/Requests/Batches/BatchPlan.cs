using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// The requests of a <see cref="BatchCoordinator"/>. It holds each one's memory until that is released. Dispose it when
/// the actor has ended.
/// </summary>
internal sealed class BatchPlan : IActorProducer<BatchCoordinator>, IDisposable
{
    private readonly List<BatchedRequest?> _requests = [];
    private readonly Func<BatchedRequest, RunningRequest> _prepareWrite;

    /// <summary>Plans a client's batch.</summary>
    /// <param name="requests">At least one.</param>
    public BatchPlan(
        IReadOnlyList<BatchedRequest> requests, Replication replication,
        Func<BatchedRequest, RunningRequest> prepareWrite)
        : this(replication, prepareWrite)
    {
        IsClosed = true;
        _requests.Capacity = requests.Count;
        foreach (var one in requests)
        {
            one.Request.Memory?.Share();
            Add(one);
        }
    }

    /// <summary>
    /// Plans a batch that begins empty. Its coordinator runs each <see cref="BatchedRequest"/> that it is sent, until
    /// it gets <see cref="BatchCoordinator.Close"/>.
    /// </summary>
    public BatchPlan(Replication replication, Func<BatchedRequest, RunningRequest> prepareWrite)
    {
        Replication = replication;
        _prepareWrite = prepareWrite;
    }

    public Replication Replication { get; }

    /// <summary>For the reads of watches, one for each request; null otherwise.</summary>
    public IReadOnlyList<DirectedRead>? Directed { get; init; }

    public int Count => _requests.Count;

    /// <summary>The requests that are not released.</summary>
    public int Open { get; private set; }

    /// <summary>Whether no more requests will come.</summary>
    public bool IsClosed { get; set; }

    /// <summary>Takes over one share of the request's memory.</summary>
    public void Add(BatchedRequest request)
    {
        _requests.Add(request);
        Open++;
    }

    /// <summary>Chooses the request's replicas from the current ring.</summary>
    public RunningRequest Prepare(int index)
    {
        var one = _requests[index]!.Value;
        return one.Request is GetEntity get
            ? new RunningRead(get, one.ReplyTo, Replication, Directed?[index])
            : _prepareWrite(one);
    }

    public void Release(int index)
    {
        if (_requests[index] is not { Request: var request })
            return;
        _requests[index] = null;
        request.Memory?.Dispose();
        Open--;
    }

    public void Dispose()
    {
        for (var index = 0; Open > 0; index++)
            Release(index);
    }

    public ActorBase Produce() => new BatchCoordinator(this);
}
