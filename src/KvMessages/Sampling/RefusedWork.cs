namespace KvMessages.Sampling;

/// <summary>Requests that have timed out waiting for admission.</summary>
/// <param name="Cost">Their total cost, in the unit of admission.</param>
/// <param name="Clients">
/// By the name of an API key, or an address. Each unit of cost counts as one write, so that they are ranked by cost.
/// </param>
internal sealed record RefusedWork(long Requests, long Cost, Ranking Clients)
{
    /// <summary>Room for a dozen clients, so that a node's report stays small.</summary>
    private const int RankingBytes = 1024;

    /// <summary>The client with the most refused work, and the cost that is certainly its own.</summary>
    public (string Name, long Cost)? LargestClient =>
        Clients.Rows.MaxBy(row => row.Counts.Requests) is { } top ? (top.Name.Text, top.Counts.Requests) : null;

    public static RefusedWork Sum(IReadOnlyList<RefusedWork> parts) => new(
        parts.Sum(part => part.Requests), parts.Sum(part => part.Cost),
        Ranking.Merge([.. parts.Select(part => part.Clients)]).Within(RankingBytes));
}
