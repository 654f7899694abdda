using Xunit.Abstractions;
using static KvCluster.Tests.Health.Condition;
using static KvCluster.Tests.Health.Traffic;
using static KvCluster.Tests.Health.Verdict;

namespace KvCluster.Tests.Health;

/// <summary>
/// Each row strikes a ring of three, idle or under load, and asks all <see cref="Endpoints"/> and
/// <see cref="Operator"/> commands during the fault and after it. The rows of a table mostly wait, so they run side by
/// side.
/// </summary>
public sealed class FaultTests(ITestOutputHelper output)
{
    /// <summary>Runs only the rows with this text in their names.</summary>
    private const string Only = "KV_HEALTH_FAULT";

    /// <summary>Strikes the idle rows under load, and the others idle.</summary>
    private static readonly bool IsSwapped = LongRun.Number("KV_HEALTH_SWAP", 0) != 0;

    private static readonly Row[] Machines =
    [
        // name, fault, the traffic, the nodes that it strikes, their condition, the ring's verdict, its reasons
        new("read-only disk", Fault.ReadOnlyDisk, Idle, Struck: 1, NotReady, Degraded, "cannot-write"),
        new("full disk", Fault.FullDisk, Loaded, Struck: 1, Ready, Degraded, "disk-full"),
        new("frozen disk", Fault.FrozenDisk, Loaded, Struck: 1, NotReady, Degraded, "cannot-write"),
        new("vanished disk", Fault.VanishedDisk, Idle, Struck: 1, Exited, Degraded, "unreachable"),
        new("dead majority", Fault.DeadNodes, Loaded, Struck: 2, Exited, Unavailable, "unreachable"),
    ];

    private static readonly Row[] Databases =
    [
        new("read-only database", Fault.ReadOnlyDatabase, Idle, Struck: 1, NotReady, Degraded, "cannot-write"),
        new("hung database", Fault.HungDatabase, Loaded, Struck: 1, NotReady, Degraded, "cannot-read", "cannot-write"),
        new("dead database", Fault.DeadDatabase, Idle, Struck: 1, NotReady, Degraded, "cannot-read", "cannot-write"),
        new("read-only majority", Fault.ReadOnlyDatabase, Loaded, Struck: 2, NotReady, Unavailable, "cannot-write"),
    ];

    [Fact, Needs(Need.LoopDevices, Need.Mounts, Need.Postgres), InGate]
    public Task Every_consumer_tells_of_read_only_storage_and_of_the_recovery() => Run([Machines[0], Databases[0]]);

    [Fact, Needs(Need.LoopDevices, Need.Mounts)]
    public Task Every_consumer_tells_of_a_failed_disk_or_machine_and_of_the_recovery() => Run(Machines[1..]);

    [Fact, Needs(Need.Postgres)]
    public Task Every_consumer_tells_of_a_failed_database_and_of_the_recovery() => Run(Databases[1..]);

    private async Task Run(Row[] table)
    {
        var only = Environment.GetEnvironmentVariable(Only) ?? "";
        var names = Machines.Concat(Databases).Select(row => row.Name).ToList();
        Assert.True(
            names.Exists(name => name.Contains(only, StringComparison.Ordinal)),
            $"{Only}={only} matches no row. Use a part of one of these names: {string.Join(", ", names)}");
        var trials = new List<Trial>();
        try
        {
            foreach (var row in table.Where(row => row.Name.Contains(only, StringComparison.Ordinal)))
                trials.Add(new Trial(row, output));
            // No fault is timed while other rings are starting.
            await Task.WhenAll(trials.Select(trial => trial.Start()));
            var failures = await Task.WhenAll(trials.Select(trial => Task.Run(() => trial.FindFailure(IsSwapped))));
            Assert.True(Array.TrueForAll(failures, failure => failure is null), string.Concat(failures));
        }
        finally
        {
            // Unlike a loop, it goes on after an exception.
            Assert.All(trials, trial => trial.Dispose());
        }
    }
}
