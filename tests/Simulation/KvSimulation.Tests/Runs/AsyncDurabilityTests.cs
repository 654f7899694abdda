using KvHistory;

namespace KvSimulation.Tests.Runs;

/// <summary>A single node with <c>durability = async</c> loses its power one second after its last write.</summary>
public sealed class AsyncDurabilityTests
{
    private const int Writes = 5;

    [SimulatedFact]
    public void Writes_that_are_a_second_old_survive() => Assert.Empty(Objections());

    [SimulatedFact]
    public void Without_the_periodic_sync_they_do_not() => Assert.NotEmpty(Objections("kv.storage.sync-interval = 1h"));

    private static List<string> Objections(params string[] more) =>
    [
        .. Enumerable.Range(1, 4).SelectMany(seed =>
        {
            var options = new RunOptions
            {
                Seed = (ulong)seed,
                Nodes = 1,
                Set = ["kv.storage.durability = async", "kv.storage.flush-interval = 1h", .. more],
            };
            var last = TimeSpan.FromSeconds(5 + seed / 8.0);
            var second = TimeSpan.FromSeconds(1);
            var puts = Enumerable.Range(0, Writes).Select(client => new PlannedOperation(
                client, last - client * second / 10, client, 0, OperationKind.Put, "hot0", new Quorum(1, 1), second,
                2 * second, Retries: 0));
            var run = SimulationRun.Of(
                new Plan(options, [.. puts, new PlannedFault(-1, last + second, second, new PowerLoss([0]))]));
            Assert.Equal(Writes, run.History.Operations.Count(put => put is { IsWrite: true, IsAcknowledged: true }));
            return run.Objections;
        }),
    ];
}
