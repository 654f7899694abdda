namespace KvSimulation.Plans;

/// <summary>What a run needs besides, if its ring changes.</summary>
/// <param name="DefaultFrom">The nodes' <c>kv.replication.default-from</c>; null = all.</param>
/// <param name="From">The <c>from</c> of the requests that give one, and of all requests in the history.</param>
/// <param name="DefaultShare">The share of the requests that leave their quorum to the node.</param>
/// <param name="Fewest">The operator lets the ring shrink no further.</param>
internal sealed record MemberOptions(int? DefaultFrom, int From, double DefaultShare, int Fewest)
{
    public override string ToString() => FormattableString.Invariant($"{Fewest}+,from:{From},defaults:{DefaultShare}");
}
