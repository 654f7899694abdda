namespace Akka.Kv.Client.Views;

/// <summary>What the requests about views share.</summary>
internal static class ViewCalls
{
    /// <summary>Sends a request that does no harm when it is repeated, whatever has become of it.</summary>
    /// <returns>The node that has served it.</returns>
    /// <exception cref="KvException">None has.</exception>
    public static async Task<Node> RepeatAsync(
        Ring ring, Request request, Deadline deadline, CancellationToken cancellationToken)
    {
        var call = new Call(ring, deadline, key: null, cancellationToken);
        Failure? last = null;
        while (await call.AttemptAsync(_ => request, _ => true).ConfigureAwait(false) is var (node, (_, failure)))
        {
            if (failure is null)
                return node;
            if (failure.Kind == FailureKind.Refused && !IsOfOlderNode(failure))
                throw failure.AsRefusal();
            call.Failed(node, last = failure);
        }

        throw call.Unavailable(last);
    }

    /// <summary>
    /// Whether the node lacks the route. A secured one tells that only to an admin. To other API keys it gives a 403,
    /// which in the released versions differs from a missing role by nothing but its text.
    /// </summary>
    public static bool IsOfOlderNode(Failure failure) => failure is { ProblemType: "no-such-route" }
        or { ProblemType: "forbidden", Problem.Detail: "this path is not a route that the API key may use" };
}
