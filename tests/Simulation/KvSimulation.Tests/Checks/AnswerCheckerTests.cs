using KvHistory;

namespace KvSimulation.Tests.Checks;

/// <summary>What never comes is noticed.</summary>
public sealed class AnswerCheckerTests : IDisposable
{
    private static readonly Task Never = new TaskCompletionSource().Task;

    private readonly NoContext _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(seed: 1);
    private readonly Cluster _cluster;
    private readonly Machine _machine;

    public AnswerCheckerTests()
    {
        _cluster = new Cluster(_world, new RunOptions { Seed = 1, Nodes = 1 }, new History());
        _machine = _cluster.Machines[0];
        _machine.Start();
        Assert.True(_world.RunUntil(() => _machine.IsUp, TimeSpan.FromMinutes(1)));
    }

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    [SimulatedFact]
    public void A_request_without_an_answer_is_an_objection_after_its_deadline()
    {
        _cluster.Answers.Observe(_machine, Put(TimeSpan.FromSeconds(1)), Never);

        _world.RunFor(TimeSpan.FromSeconds(1));
        Assert.Empty(_cluster.Answers.Objections);
        _world.RunFor(TimeSpan.FromSeconds(1));
        Assert.Contains("n0 has not answered within 1000 ms", Assert.Single(_cluster.Answers.Objections));
    }

    [SimulatedFact]
    public void A_node_that_was_paused_has_its_time_again()
    {
        _cluster.Answers.Observe(_machine, Put(TimeSpan.FromSeconds(1)), Never);

        _machine.Hardware.Pause();
        _world.RunFor(TimeSpan.FromSeconds(5));
        _machine.Hardware.Resume();
        _world.RunFor(TimeSpan.FromSeconds(1));
        Assert.Empty(_cluster.Answers.Objections);
        _world.RunFor(TimeSpan.FromSeconds(1));
        Assert.Single(_cluster.Answers.Objections);
    }

    [SimulatedFact]
    public void A_node_that_has_died_owes_nothing()
    {
        _cluster.Answers.Observe(_machine, Put(TimeSpan.FromSeconds(1)), Never);

        _machine.Kill(TimeSpan.Zero);
        _world.RunFor(TimeSpan.FromSeconds(5));

        Assert.Empty(_cluster.Answers.Objections);
    }

    [SimulatedFact]
    public void A_request_that_stays_in_flight_is_an_objection()
    {
        Assert.Empty(_cluster.Answers.AtRest(_cluster.Machines));

        _machine.Hardware.Disk.Stall();
        _machine.Ask(Put(TimeSpan.FromMinutes(1)));
        _world.RunFor(TimeSpan.FromSeconds(1));

        Assert.Equal(["n0: requests in flight for ever: 1"], _cluster.Answers.AtRest(_cluster.Machines));
    }

    private static PutEntity Put(TimeSpan timeout) =>
        new(Key.Of("key"), new Quorum(1, 1), timeout, Value: default, ExpiresAt: null);
}
