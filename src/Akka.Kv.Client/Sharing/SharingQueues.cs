namespace Akka.Kv.Client.Sharing;

/// <summary>The queues of a client with <see cref="KvClientOptions.AutoBatch"/>: one for each kind of call.</summary>
internal sealed class SharingQueues(Ring ring)
{
    private readonly SharingQueue _gets = new(ring, ring.NewDeadline());
    private readonly SharingQueue _fastGets = new(ring, ring.NewFastDeadline());
    private readonly SharingQueue _writes = new(ring, ring.NewDeadline());

    /// <summary>Lets a get share a request.</summary>
    /// <param name="quorum">Parameters of the query; empty for the ring's default.</param>
    public Request OfGet(Request request, string key, string quorum, Deadline deadline) =>
        Through(deadline.IsFastRead ? _fastGets : _gets, request, KvOperation.Get(key), quorum);

    /// <summary>Lets a put or a delete share a request, if it is small and has no condition.</summary>
    public Request OfWrite(Request request, string key, string quorum, TimeSpan? ttl)
    {
        if (request is not { Condition: null, Body: { Length: <= UploadWindow.SmallBody } value })
            return request;
        // A copy: once its call is cancelled, the caller may reuse a value that the request has yet to encode.
        var operation = request.Method == HttpMethod.Put
            ? KvOperation.Put(key, value.ToArray(), ttl)
            : KvOperation.Delete(key);
        return Through(_writes, request, operation, quorum);
    }

    private Request Through(SharingQueue queue, Request request, KvOperation operation, string quorum) => request with
    {
        Carrier = new SharedOperation(queue, operation, quorum),
        PreferredNode = ring.Pool.Router is null ? queue.Invite() : null,
    };
}
