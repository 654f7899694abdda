using System.Text;
using KvHistory;
using KvHistory.Promises;

namespace KvSimulation.Tests.Checks;

/// <summary>What a node holds durably is seen wherever it lies.</summary>
public sealed class DiskInspectorTests : IDisposable
{
    private readonly NoContext _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(seed: 1);
    private readonly Cluster _cluster;
    private readonly DiskInspector _inspector;

    public DiskInspectorTests()
    {
        _cluster = new Cluster(_world, new RunOptions { Seed = 1, Nodes = 1 }, new History());
        _inspector = new DiskInspector(_world, _cluster);
        Machine.Start();
        Assert.True(_world.RunUntil(() => Machine.IsUp, TimeSpan.FromMinutes(1)));
        Put("old");
        _inspector.PollAll();
    }

    private Machine Machine => _cluster.Machines[0];

    private ReplicaEntry Last => _inspector.Snapshots[^1].Entries["key"];

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    [SimulatedFact]
    public void An_acknowledged_write_is_there_before_and_after_its_flush()
    {
        Assert.Equal("old", Last.Value);
        Assert.Empty(State.Durable.Content.Rows);

        Assert.True(_world.RunUntil(() => State.Durable.Content.Rows.Count > 0, TimeSpan.FromMinutes(1)));
        // Its event is trimmed after that.
        _world.RunFor(TimeSpan.FromSeconds(1));
        _inspector.PollAll();

        Assert.Equal("old", Last.Value);
        Assert.Empty(ReplicaOrder.Objections(_inspector.Snapshots));
    }

    [SimulatedFact]
    public void What_a_loss_of_power_leaves_is_looked_at()
    {
        Put("new");
        var before = _inspector.Snapshots.Count;

        Machine.LosePower(TimeSpan.FromSeconds(1));
        _world.RunFor(TimeSpan.FromSeconds(2));

        Assert.Equal(before + 1, _inspector.Snapshots.Count);
        Assert.Equal("new", Last.Value);
    }

    [SimulatedFact]
    public void A_disk_that_forgets_is_an_objection()
    {
        Assert.True(_world.RunUntil(() => State.Durable.Content.Rows.Count > 0, TimeSpan.FromMinutes(1)));
        _world.RunFor(TimeSpan.FromSeconds(1));

        State.Write(state => state.Content = new StateContent(state.Content.Mark));
        State.Sync();
        _inspector.PollAll();

        Assert.Contains("and later nothing", Assert.Single(ReplicaOrder.Objections(_inspector.Snapshots)));
    }

    private SimulatedFile<FlushedState> State => SimulatedState.FileOf(Machine.Hardware.Disk);

    private void Put(string value)
    {
        var bytes = Encoding.ASCII.GetBytes(value);
        var written = Machine.Ask(
            new PutEntity(Key.Of("key"), new Quorum(1, 1), TimeSpan.FromSeconds(1), bytes, ExpiresAt: null));
        _world.Await(written, TimeSpan.FromSeconds(2));
        Assert.IsType<Written>(written.Result);
    }
}
