using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Health;

/// <summary>What the clients have recorded of the ordinary requests that ended at one node in some period.</summary>
/// <param name="Failed">Those with an error or without an answer. A false condition is a success.</param>
internal sealed record ClientRecord(int Node, int Requests, int Failed)
{
    /// <summary>Fewer say too little about a node.</summary>
    private const int FewestRequests = 10;

    public bool HasMostlyFailed => Requests >= FewestRequests && 2 * Failed > Requests;

    public bool HasNeverFailed => Requests >= FewestRequests && Failed == 0;

    /// <summary>One for each node at which such a request has ended since then.</summary>
    public static IEnumerable<ClientRecord> Since(TimeSpan time, History history) => history.Operations
        .Where(request => request.End > time.Ticks)
        .Where(request => SteadyLoadPlanner.BehaviourOf(request.Key) == SteadyLoadPlanner.Ordinary)
        .GroupBy(request => request.Node)
        .Select(node => new ClientRecord(node.Key, node.Count(), node.Count(request => !request.IsDecided)));
}
