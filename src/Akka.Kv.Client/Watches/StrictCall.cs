namespace Akka.Kv.Client.Watches;

/// <summary>
/// Sends a read with a parameter that earlier releases refuse. A ring is upgraded node by node, so the read is refused
/// only once every node has refused it.
/// </summary>
internal static class StrictCall
{
    /// <inheritdoc cref="Ring.SendAsync"/>
    public static async Task<T> SendAsync<T>(
        Ring ring, Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken)
    {
        var call = new Call(ring, deadline, key: null, cancellationToken);
        var tooOld = new HashSet<Node>();
        Failure? last = null;
        while (await call.AttemptAsync(_ => request, read).ConfigureAwait(false) is var (node, (value, failure)))
        {
            if (failure is null)
                return value;
            if (failure.Kind != FailureKind.Refused)
                last = failure;
            else if (failure.ProblemType != "bad-parameter")
                throw failure.AsRefusal();
            else if (tooOld.Add(node) && tooOld.Count == ring.Pool.Nodes.Count)
                throw (failure with { Text = $"No node is new enough. Upgrade the ring. {failure.Text}" }).AsRefusal();
            call.Failed(node, failure);
        }

        throw call.Unavailable(last);
    }
}
