using KvNode.Hints;

namespace KvNode.MultiNode;

/// <summary>Three nodes are founded with one copy of each key.</summary>
[Needs(Need.Time)]
public sealed class CopiesSpecs : IAsyncLifetime
{
    private const int Keys = 40;

    private readonly TestCluster _cluster = TestCluster.Empty();

    public async Task InitializeAsync()
    {
        TestNode[] nodes = [_cluster.Add(), _cluster.Add(), _cluster.Add()];
        await Task.WhenAll(nodes.Select(node => Start(node)));
        await Keep(1);
        await nodes.HaveMet();
        await _cluster[0].Fill(Keys);
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task A_late_hint_does_not_bring_back_a_copy_that_was_shed()
    {
        await _cluster[0].Change(new SetCopies(3));
        await Keep(3);
        await _cluster[2].Stop();
        await _cluster[0].Fill(Keys);
        await _cluster[0].Stop();
        var withHints = _cluster[0].Snapshot();
        await Task.WhenAll(Start(_cluster[0]), Start(_cluster[2]));
        await _cluster[0].Change(new SetCopies(1));
        await _cluster.Nodes.Hold(Keys);

        await _cluster[0].Stop();
        _cluster[0].PutBack(withHints, "hints");
        await Start(_cluster[0]);

        var hints = ((HintBuffer)_cluster[0].Host.Replication.Hints!).Counters;
        await Eventually.Holds(
            () => Task.FromResult(hints), seen => seen[HintOutcome.Moved] > 0 && seen.Pending.Count == 0,
            "hints for shed keys are dropped", Repairs.Patience);
        await _cluster.Nodes.Hold(Keys);
    }

    private Task Start(TestNode node) =>
        _cluster.Start(node, [.. Repairs.Quick, "kv.hints.enabled=on", "kv.replication.default-from=1"]);

    private Task<Ring.RingState> Keep(int copies) => _cluster.Nodes.Agree(
        $"the ring keeps {copies} copies",
        ring => ring.Header.Copies is { IsSwitched: false } held && held.Current == copies);
}
