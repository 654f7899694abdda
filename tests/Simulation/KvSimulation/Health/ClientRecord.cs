using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Health;

/// <summary>What the clients have recorded of the ordinary requests that ended at one node in some period.</summary>
/// <param name="Failed">Those with an error or without an answer. A false condition is a success.</param>
/// <param name="FailedFor">From the start of the first of those to the end of the last.</param>
internal sealed record ClientRecord(int Node, int Requests, int Failed, TimeSpan FailedFor)
{
    /// <summary>Fewer say too little about a node.</summary>
    private const int FewestRequests = 10;

    /// <summary>A node that fails for a moment, and then gets no requests, has not failed for half a minute.</summary>
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(10);

    public bool HasMostlyFailed => Requests >= FewestRequests && 2 * Failed > Requests && FailedFor > Moment;

    public bool HasNeverFailed => Requests >= FewestRequests && Failed == 0;

    /// <summary>One for each node at which such a request has ended since then.</summary>
    public static IEnumerable<ClientRecord> Since(TimeSpan time, History history) => history.Operations
        .Where(request => request.End > time.Ticks)
        .Where(request => SteadyLoadPlanner.BehaviourOf(request.Key) == SteadyLoadPlanner.Ordinary)
        .GroupBy(request => request.Node)
        .Select(node =>
        {
            var failed = node.Where(request => !request.IsDecided).ToList();
            var ticks = failed.Count == 0 ? 0 : failed.Max(one => one.End) - failed.Min(one => one.Start);
            return new ClientRecord(node.Key, node.Count(), failed.Count, TimeSpan.FromTicks(ticks));
        });
}
