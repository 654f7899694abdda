namespace Akka.Kv.Client.Views;

/// <summary>What the requests about views share.</summary>
internal static class ViewCalls
{
    /// <summary>PUT renews the view, and DELETE closes it.</summary>
    public static Request RequestFor(HttpMethod method, string id) =>
        new(method, $"/v0/view?id={Uri.EscapeDataString(id)}") { Body = ReadOnlyMemory<byte>.Empty };

    /// <summary>Sends a request that does no harm when it is repeated, whatever has become of it.</summary>
    /// <exception cref="KvException">No node has served it.</exception>
    public static Task RepeatAsync(
        Ring ring, Request request, Deadline deadline, CancellationToken cancellationToken) =>
        RepeatAsync(ring, request, static _ => true, deadline, cancellationToken);

    /// <summary>Repeats such a request, and reads its answer.</summary>
    /// <returns>The node that has served it, and what was read.</returns>
    /// <exception cref="KvException">No node has served it.</exception>
    public static async Task<(Node Node, bool Finding)> RepeatAsync(
        Ring ring, Request request, Func<Answer, bool> read, Deadline deadline, CancellationToken cancellationToken)
    {
        var call = new Call(ring, deadline, key: null, cancellationToken);
        call.Prefer(request.PreferredNode);
        Failure? last = null;
        while (await call.AttemptAsync(_ => request, read).ConfigureAwait(false) is var (node, (finding, failure)))
        {
            if (failure is null)
                return (node, finding);
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();
            call.Failed(node, last = failure);
        }

        throw call.Unavailable(last);
    }
}
