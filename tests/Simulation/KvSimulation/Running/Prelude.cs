using System.Text;
using KvHistory;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>What happens before the load and its faults. Its requests are judged with those of the load.</summary>
internal sealed class Prelude(SimulationWorld world, Cluster cluster, RunOptions options, History history)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private int _number = 60_000_000;

    /// <summary>A value from before the run, as a write that all its replicas have acknowledged.</summary>
    public static Operation PutOf(Entry entry, int node, int copies) => new()
    {
        Client = 0,
        Node = node,
        Kind = OperationKind.Put,
        Key = KeyNames.Of(entry.Key),
        Value = Encoding.ASCII.GetString(entry.Value.Span),
        Ack = copies,
        From = copies,
        Outcome = Outcome.Acknowledged,
        Start = 0,
        End = 0,
        Version = entry.Version.Value,
        ExpiresAt = entry.ExpiresAt,
    };

    /// <summary>Sends the requests at once, each with a quorum, and through the nodes in turn.</summary>
    public IReadOnlyList<Operation> Perform(IEnumerable<(OperationKind Kind, string Key)> requests)
    {
        var (clients, ended) = (new List<Client>(), new List<Operation>());
        foreach (var (kind, key) in requests)
        {
            clients.Add(new Client(world, cluster, history, new KnownTags()) { Ended = (_, one, _) => ended.Add(one) });
            clients[^1].Take(new PlannedOperation(
                _number++, TimeSpan.Zero, Client: 0, _number % options.Nodes, kind, key,
                Quorum.Majority(options.Copies), Timeout, 2 * Timeout, Retries: 0)
            {
                UsesDefaults = options.Members?.DefaultShare > 0,
            });
        }

        Await(() => clients.TrueForAll(client => client.IsIdle), "the first requests have not come to an end");
        return ended;
    }

    /// <exception cref="SimulationException">The condition has not come true.</exception>
    public void Await(Func<bool> condition, string complaint)
    {
        for (var end = world.Now + Patience; !condition(); world.RunFor(LookInterval))
        {
            if (world.Now > end)
                throw new SimulationException($"{complaint} within {Patience}, at {world.Now}");
        }
    }
}
