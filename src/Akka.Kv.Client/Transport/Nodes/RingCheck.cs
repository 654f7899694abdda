namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// Asks all URLs for their ring before a client's first request. If it simply kept to the first that answers, two
/// processes with the same mixed URLs could choose different rings, and both hold one lease.
/// </summary>
internal sealed class RingCheck(Ring ring)
{
    private const int SampleSize = 16;

    private readonly Lock _gate = new();
    private Task _sampling = Task.CompletedTask;
    private Task<Failure?>? _latest = ring.Pool.Nodes.Count == 1 ? Task.FromResult<Failure?>(null) : null;

    /// <returns>Null, or why calls are refused. Then the next call asks again.</returns>
    public Task<Failure?> CheckAsync()
    {
        lock (_gate)
        {
            if (_latest is null or { IsCompletedSuccessfully: true, Result: not null })
                _latest = AskAsync();
            return _latest;
        }
    }

    /// <summary>Gets the <see cref="RingIdentity"/> more answers to judge by than a call's retries would.</summary>
    public void Sample(Node node)
    {
        lock (_gate)
        {
            if (_sampling.IsCompleted)
                _sampling = Task.WhenAll(Enumerable.Range(0, SampleSize).Select(_ => NameOfAsync(node)));
        }
    }

    private async Task<Failure?> AskAsync()
    {
        var asks = ring.Pool.Nodes.Select(node => (Node: node, Answer: NameOfAsync(node))).ToList();
        var all = Task.WhenAll(asks.Select(ask => ask.Answer));
        await Task.WhenAny(asks.Select(ask => ask.Answer)).ConfigureAwait(false);
        // A node that hangs must not cost every start a whole timeout. Its ring is checked when it answers.
        await ((Task)all).WaitAsync(ring.Timeouts.Attempt / 5, ring.Clock.Provider)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var (node, _) in asks.Where(ask => !ask.Answer.IsCompleted))
            node.Avoid(ring.Clock.Now, retryAfter: null);

        var rings = asks
            .Where(ask => ask.Answer.IsCompletedSuccessfully)
            .Where(ask => ask.Answer.Result.Value is not (null or RingIdentity.Unnamed))
            .GroupBy(ask => ask.Answer.Result.Value!, ask => ask.Node).ToList();
        if (rings is [var only])
            ring.Identity.Offer(only.Key);
        return rings.Count > 1 ? Refusal(rings) : null;
    }

    /// <summary>Only a ready node counts: an emptied one may have founded a ring by mistake.</summary>
    private Task<Attempt<string?>> NameOfAsync(Node node) => ring.Sender.SendAsync(
        node, Request.Probe, answer => answer.Header(RingIdentity.Header), ring.Timeouts.Attempt, ring.Closed);

    private static Failure Refusal(List<IGrouping<string, Node>> rings)
    {
        var lists = string.Join("; ", rings.Select(nodes => $"{nodes.Key} at {string.Join(", ", nodes)}"));
        var text = $"The client's URLs lead to {rings.Count} different rings: {lists}. Give it the nodes of one ring.";
        return new(FailureKind.Refused, text) { ProblemType = "other-ring" };
    }
}
