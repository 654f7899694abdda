namespace KvSimulation.Tests.Verdicts;

/// <summary>Runs that compare the ring's verdict with what the clients have recorded.</summary>
public sealed class VerdictRunTests
{
    private const int MostSeeds = 20;
    private const string Failed = "report after requests mostly failed";
    private const string Recovered = "report a minute after the faults";

    [SimulatedFact]
    public void Links_that_lose_large_messages_show_in_the_verdict() =>
        RunUntilReached(FaultKinds.Network, Failed, Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void A_flapping_node_shows_in_the_verdict() => RunUntilReached(FaultKinds.Pause, Failed, Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void A_one_way_cut_shows_in_the_verdict() => RunUntilReached(FaultKinds.Partition, Failed, Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void One_wrong_clock_shows_in_the_verdict() => RunUntilReached(FaultKinds.FarClock, Failed, Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void A_replica_whose_reads_fail_for_some_keys_shows_in_the_verdict() => RunUntilReached(
        FaultKinds.Disk, "replica whose reads fail for some keys", "replica whose reads meet damage",
        "stop refused beside a replica whose reads fail", Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void The_ring_is_healthy_a_minute_after_all_clocks_have_stepped() =>
        RunUntilReached(FaultKinds.Clock, Recovered);

    [SimulatedFact, Needs(Need.Time)]
    public void Careless_clients_leave_a_sound_ring_healthy_and_ready() => RunUntilReached(
        FaultKinds.None, "report of a sound ring", "short-timeout request failed on a sound ring",
        "busy-key request failed on a sound ring");

    private static void RunUntilReached(FaultKinds faults, params string[] situations)
    {
        var missing = situations.ToList();
        for (var seed = 1UL; seed <= MostSeeds && missing.Count > 0; seed++)
        {
            var run = SimulationRun.Of(HealthProfile.Of(seed, faults, nodes: 3));

            Assert.True(run.Objections.Count == 0, $"seed {seed}: {string.Join('\n', run.Objections)}");
            missing.RemoveAll(situation => run.Reached[$"verdict: {situation}"] > 0);
        }

        Assert.Empty(missing);
    }
}
