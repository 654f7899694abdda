namespace KvHttp.Queries;

/// <summary>
/// Resolves a request's quorum: fills in the defaults, then checks the result against the ring's copies.
/// </summary>
internal static class QuorumRule
{
    /// <param name="ack">0 = not given: the majority of <c>from</c>.</param>
    /// <param name="from">0 = not given: <paramref name="defaultFrom"/>, at most <paramref name="nodes"/>.</param>
    /// <param name="nodes">Nodes in the ring, at least 1.</param>
    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Resolve(int ack, int from, int defaultFrom, int nodes, out Quorum quorum)
    {
        if (from == 0)
            from = Math.Min(defaultFrom, nodes);
        quorum = ack == 0 ? Quorum.Majority(from) : new Quorum(ack, from);

        // It would look safer, and be weaker: a majority of more nodes can miss a majority of the key's owners.
        if (from > defaultFrom && defaultFrom < nodes)
        {
            return new ParameterError(
                "from",
                $"from is {from}, but the ring's number of copies is {defaultFrom}: leave from and ack out, or "
                + "raise that number with 'pbm kv copies'");
        }

        if (from > nodes)
            return new ParameterError("from", $"from is {from}, but the ring has {nodes} nodes");
        if (quorum.Ack > from)
            return new ParameterError("ack", $"ack is {ack}, but only {from} replicas are asked (from)");
        return null;
    }

    /// <summary>Ballots are safe only if all those on a key use the same majorities.</summary>
    /// <param name="given">As the request names it, with 0 for a part that it leaves out.</param>
    /// <param name="write">The kind of write, for the message.</param>
    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? RequireDefault(Quorum given, int defaultFrom, int nodes, string write)
    {
        var usual = Quorum.Majority(Math.Min(defaultFrom, nodes));
        var (name, value) = given.From != 0 && given.From != usual.From ? ("from", given.From)
            : given.Ack != 0 && given.Ack != usual.Ack ? ("ack", given.Ack)
            : (null, 0);
        return name is null
            ? null
            : new ParameterError(name, $"{name} is {value}, but {write} uses the default quorum, {usual}");
    }
}
