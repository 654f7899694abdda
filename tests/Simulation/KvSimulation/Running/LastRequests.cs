using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>What clients ask of the cluster after all has healed.</summary>
/// <param name="nodes">The number of members.</param>
internal sealed class LastRequests(RunOptions options, int nodes)
{
    private const int FirstNumber = 9_000_000;

    private int _number = FirstNumber;

    public static int ReaderOf(RunOptions options) => options.AllClients;

    public static int WriterOf(RunOptions options) => options.AllClients + 1;

    /// <summary>Each key through each node: with all replicas, which mends stale ones, and with a quorum.</summary>
    public IEnumerable<PlannedOperation> Reads(IEnumerable<string> keys) => keys.SelectMany(
        key => Enumerable.Range(0, nodes).Select(node => node == 0 && options.Members is null
            ? Read(ReaderOf(options), node, key) with { Quorum = new Quorum(options.Copies, options.Copies) }
            : Read(ReaderOf(options), node, key)));

    /// <summary>Each key is read through one node, and written through the next if it still has that tag.</summary>
    public IEnumerable<PlannedOperation> Writes(IEnumerable<string> keys) => keys.SelectMany((key, index) => new[]
    {
        Read(WriterOf(options), index % nodes, key),
        Read(WriterOf(options), (index + 1) % nodes, key) with
        {
            Kind = OperationKind.Put,
            Condition = PlannedCondition.OwnTag,
        },
    });

    /// <summary>Each key is read once, with a quorum, and all are listed.</summary>
    public IEnumerable<PlannedRequest> ReadsAndListing(IEnumerable<string> keys) =>
    [
        .. keys.Select((key, index) => Read(ReaderOf(options), index % nodes, key)),
        new PlannedRange(
            _number++, TimeSpan.Zero, ReaderOf(options), Node: 0, IsCluster: true, FirstKey: "a", EndKey: null,
            Limit: null, Chunks: null)
        {
            Timeout = TimeSpan.FromSeconds(10),
        },
    ];

    private PlannedOperation Read(int client, int node, string key) => new(
        _number++, TimeSpan.Zero, client, node, OperationKind.Get, key, Quorum.Majority(options.Copies),
        TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(11), Retries: 3)
    {
        UsesDefaults = options.Members is not null,
    };
}
