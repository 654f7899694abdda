namespace Akka.Kv.Client.Transport.Calls;

/// <summary>The attempts of one call: which node is next, and when.</summary>
/// <param name="first">The index of the node that wins a tie.</param>
internal sealed class Attempts(Node[] nodes, int first)
{
    private readonly (int Failures, TimeSpan NotBefore)[] _tried = new (int, TimeSpan)[nodes.Length];

    /// <summary>Of the nodes due soonest: the healthiest, and then the one that this call has tried least.</summary>
    /// <returns>A wait of <see cref="TimeSpan.MaxValue"/> if no node is left.</returns>
    public (Node Node, TimeSpan Wait) Next(TimeSpan now)
    {
        var best = first;
        for (var step = 1; step < nodes.Length; step++)
        {
            var other = (first + step) % nodes.Length;
            if (Rank(other, now).CompareTo(Rank(best, now)) < 0)
                best = other;
        }

        return (nodes[best], Rank(best, now).Wait);
    }

    public void Failed(Node node, Failure failure, TimeSpan now)
    {
        ref var tried = ref _tried[Array.IndexOf(nodes, node)];
        var pause = Backoff.AfterFailures(++tried.Failures);
        tried.NotBefore = failure.Kind == FailureKind.Untrusted
            ? TimeSpan.MaxValue
            : now + pause + (failure.RetryAfter ?? TimeSpan.Zero);
    }

    /// <returns>False if no other node is left.</returns>
    public bool TryPassOver(Node node)
    {
        _tried[Array.IndexOf(nodes, node)].NotBefore = TimeSpan.MaxValue;
        return Array.Exists(_tried, tried => tried.NotBefore != TimeSpan.MaxValue);
    }

    private (TimeSpan Wait, NodeHealth Health, int Failures) Rank(int index, TimeSpan now)
    {
        var (failures, notBefore) = _tried[index];
        var wait = notBefore == TimeSpan.MaxValue ? notBefore : notBefore > now ? notBefore - now : TimeSpan.Zero;
        return (wait, nodes[index].Health, failures);
    }
}
