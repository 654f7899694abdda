namespace Akka.Kv.Client.Views;

/// <summary>What the requests about views share.</summary>
internal static class ViewCalls
{
    /// <summary>PUT renews the view, and DELETE closes it.</summary>
    public static Request RequestFor(HttpMethod method, string id) =>
        new(method, $"/v0/view?id={Uri.EscapeDataString(id)}") { Body = ReadOnlyMemory<byte>.Empty };

    /// <summary>Sends a request that does no harm when it is repeated, whatever has become of it.</summary>
    /// <returns>The node that has served it.</returns>
    /// <exception cref="KvException">None has.</exception>
    public static async Task<Node> RepeatAsync(
        Ring ring, Request request, Deadline deadline, CancellationToken cancellationToken)
    {
        var call = new Call(ring, deadline, key: null, cancellationToken);
        call.Prefer(request.PreferredNode);
        Failure? last = null;
        while (await call.AttemptAsync(_ => request, _ => true).ConfigureAwait(false) is var (node, (_, failure)))
        {
            if (failure is null)
                return node;
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();
            call.Failed(node, last = failure);
        }

        throw call.Unavailable(last);
    }
}
