using KvHistory;

namespace KvSimulation.Tests.Members;

/// <summary>
/// A node that goes on after a long pause dials a peer that was restarted meanwhile, at the moment when that dials it.
/// Remoting may keep both connections then, and read from the one while the other is written to.
/// </summary>
public sealed class DeafNodeTests : IDisposable
{
    private const int Pauses = 20;

    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(100);

    private readonly NoContext _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(seed: 1);

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    [SimulatedFact]
    public void A_node_that_was_stopped_and_its_restarted_peer_hear_each_other_at_once() =>
        HearEachOtherAgain(within: TimeSpan.FromSeconds(1));

    [SimulatedFact]
    public void Where_a_connection_carries_both_directions_they_hear_each_other_within_seconds() =>
        HearEachOtherAgain(within: TimeSpan.FromSeconds(10), "akka.remote.use-passive-connections=on");

    private void HearEachOtherAgain(TimeSpan within, params string[] settings)
    {
        var options = new RunOptions { Seed = 1, Nodes = 2, Set = settings };
        var cluster = new Cluster(_world, options, new History());
        var (stopped, restarted) = (cluster.Machines[0], cluster.Machines[1]);
        foreach (var machine in cluster.Machines)
            machine.Start();
        for (var pause = 0; pause < Pauses; pause++)
        {
            RunUntilAllServe(cluster);
            stopped.Hardware.Pause();
            restarted.Kill(Moment);
            _world.RunFor(TimeSpan.FromMilliseconds(2000 + (777 * pause)));
            stopped.Hardware.Resume();
            RunUntilAllServe(cluster);

            var end = _world.Now + within;
            while (cluster.Machines.Any(machine => !ReachesAll(machine)))
            {
                Assert.True(_world.Now < end, $"one does not hear the other {within} after pause {pause}");
                _world.RunFor(Moment);
            }
        }
    }

    private void RunUntilAllServe(Cluster cluster) =>
        Assert.True(_world.RunUntil(() => cluster.AllUp, TimeSpan.FromMinutes(1)), "the nodes do not serve");

    private bool ReachesAll(Machine machine)
    {
        var (all, timeout) = (new Quorum(2, 2), TimeSpan.FromSeconds(1));
        var answer = machine.Ask(new PutEntity(Key.Of("key"), all, timeout, new byte[1], ExpiresAt: null));
        Assert.True(_world.RunUntil(() => answer.IsCompleted, 2 * timeout), "a request is not answered");
        return answer.Result is Written;
    }
}
