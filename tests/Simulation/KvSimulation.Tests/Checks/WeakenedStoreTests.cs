namespace KvSimulation.Tests.Checks;

/// <summary>
/// With <c>durability = async</c> the store promises less than it is held to here: a checker that did not object would
/// be none.
/// </summary>
public sealed class WeakenedStoreTests
{
    private const int Seeds = 5;

    /// <summary>
    /// Yet no table has what its journal has lost: it would be refused, and the node would never serve again.
    /// </summary>
    [SimulatedFact, Needs(Need.Time)]
    public void An_acknowledgement_before_the_sync_is_found_by_a_loss_of_power_and_each_node_starts_again()
    {
        var objections = Enumerable.Range(1, Seeds).SelectMany(seed => SimulationRun.Of(Plan.Of(new RunOptions
        {
            Seed = (ulong)seed,
            Nodes = 1,
            Faults = FaultKinds.Power,
            Set = ["kv.storage.durability = async"],
        })).Objections).ToList();

        Assert.Contains(objections, objection => objection.Contains("not linearizable", StringComparison.Ordinal));
        Assert.DoesNotContain(objections, objection => objection.Contains("no end", StringComparison.Ordinal));
    }
}
