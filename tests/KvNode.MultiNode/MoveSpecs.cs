using KvMessages;
using KvMessages.Client;

namespace KvNode.MultiNode;

/// <summary>Nodes join and leave a ring that keeps two copies of each key.</summary>
public sealed class MoveSpecs : IAsyncLifetime
{
    private const int Keys = 60;
    private const string Two = "kv.replication.default-from=2";

    private readonly TestCluster _cluster = TestCluster.Empty();

    private TestNode First => _cluster[0];

    public async Task InitializeAsync()
    {
        await _cluster.Add().Start([], [.. Repairs.Quick, Two]);
        await First.Fill(Keys);
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task One_node_grows_to_three_and_shrinks_to_another_one_with_all_keys_and_no_spare_copies()
    {
        var (second, third) = (_cluster.Add(), _cluster.Add());
        await Task.WhenAll(second.Join(First, Two), third.Join(First, Two));
        await Repairs.AreTheRing(First, second, third);
        await _cluster.Nodes.Hold(2 * Keys);
        await third.AssertFilled(Keys, "ack=1&from=1");

        await second.Change(new Together([new TakeOut(First.Address), new TakeOut(second.Address)]));

        await Repairs.AreTheRing(third);
        await _cluster.Nodes.Hold(Keys);
        await third.AssertFilled(Keys);
        Assert.Contains("has left the ring", (await First.Client.Get("key1")).Body);
        await First.Stop();
        Assert.Contains("has left", (await Assert.ThrowsAsync<IOException>(() => First.Join(third))).Message);
    }

    [Fact]
    public async Task Two_nodes_that_draw_the_same_ordinal_both_join()
    {
        var rivals = _cluster.AddRivals();
        await Task.WhenAll(rivals.Select(node => node.Join(First, Two)));

        // If one has heard of the other before it drew, neither restarts.
        await Eventually.Holds(
            () => rivals.Any(node => node.Host.WantsRestart) || First.Host.Replication.Ring.Members.Length == 3,
            "one takes another ordinal",
            Repairs.Patience);
        if (Array.Find(rivals, node => node.Host.WantsRestart) is { } loser)
        {
            await loser.Stop();
            await loser.Join(First, Two);
        }

        await Repairs.AreTheRing([.. _cluster.Nodes]);
        await _cluster.Nodes.Hold(2 * Keys);
        await First.AssertFilled(Keys);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_node_whose_rows_are_rolled_back_to_before_a_move_sheds_them_again()
    {
        NodeErrors.Expect(2801);
        await First.Stop();
        var snapshot = First.Snapshot();
        await First.Start([], [.. Repairs.Quick, Two]);
        await Task.WhenAll(_cluster.Add().Join(First, Two), _cluster.Add().Join(First, Two));
        await Repairs.AreTheRing([.. _cluster.Nodes]);
        await _cluster.Nodes.Hold(2 * Keys);
        await First.Stop();
        First.PutBack(snapshot, "journal.db*", "state");

        await First.Start([], [.. Repairs.Quick, Two]);

        await _cluster.Nodes.Hold(2 * Keys);
        await First.AssertFilled(Keys);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_range_goes_on_across_a_move_without_a_gap_or_a_repeat()
    {
        await First.Stop();
        await First.Start([], [.. Repairs.Quick, Two, "kv.range.chunk-size=1KiB"]);
        var range = new RangeEntities(Key.Of("key"), null, 1000, IsCluster: true, new Quorum(1, 1), Repairs.Patience);
        var chunk = await First.Host.Front.Ask<RangeChunk>(range with { Given = new Quorum(0, 0) }, Repairs.Patience);
        var entries = chunk.Entries.ToList();
        Assert.False(chunk.IsLast);

        await _cluster.Add().Join(First, Two);
        await First.Change(new Together([new TakeIn(_cluster[1].Address), new TakeOut(First.Address)]));
        await new[] { First }.Hold(rows: 0);
        while (chunk is (_, false, var coordinator, _, _))
            entries.AddRange((chunk = await coordinator.Ask<RangeChunk>(NextChunk.Instance, Repairs.Patience)).Entries);

        Assert.Equal(Enumerable.Range(0, Keys).Select(i => Key.Of($"key{i}")).Order(), entries.Select(one => one.Key));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_dead_node_is_replaced_by_an_empty_one_that_ran_alone_and_serves_nobody_if_it_returns()
    {
        var (dead, spare) = (_cluster.Add(), _cluster.Add());
        await Task.WhenAll(dead.Join(First, Two), spare.Start([], [.. Repairs.Quick, Two]));
        await Repairs.AreTheRing(First, dead);
        await dead.Stop();

        await First.Change(new Together([new TakeIn(spare.Address), new DeclareDead(dead.Address)]));
        await spare.Host.WhenEnded.WaitAsync(Repairs.Patience);
        Assert.True(spare.Host.WantsRestart);
        await spare.Stop();
        await spare.Start([], [.. Repairs.Quick, Two]);

        await Repairs.AreTheRing(First, spare);
        await new[] { spare }.Hold(Keys);
        await dead.Join(First, Two, "kv.hints.catch-up-timeout=0s");
        await Eventually.Holds(
            () => dead.Client.Get("key1"), answer => answer.Body.Contains("has left"), "it knows", Repairs.Patience);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_move_that_waits_for_an_absent_node_hinders_no_request_and_can_be_cancelled()
    {
        var (joiner, absent) = (_cluster.Add(), _cluster.Add());
        await First.Change(new TakeIn(absent.Address));
        await joiner.Join(First, Two);
        await new[] { First, joiner }.Agree("both join", ring => ring.Nodes.Length == 3);
        await First.Fill(Keys + 1);
        Assert.Contains("is joining", (await joiner.Client.Get("key1")).Body);

        await First.Change(new CancelMove());

        await Repairs.AreTheRing(First);
        await First.Change(new TakeIn(joiner.Address));
        await Repairs.AreTheRing(First, joiner);
        await new[] { joiner }.Hold(Keys + 1);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_node_that_began_a_ring_of_its_own_comes_over_with_its_data()
    {
        var outsider = _cluster.Add();
        await outsider.Start([], Repairs.Quick);
        await outsider.Client.Put("own", "kept");
        await outsider.Stop();

        await outsider.Join(First, Two);

        await Repairs.AreTheRing(First, outsider);
        await _cluster.Nodes.Hold(2 * (Keys + 1));
        Assert.Equal("kept", (await First.Client.Get("own")).Body);
    }

    [Theory, Needs(Need.Time)]
    [InlineData("10d")]
    [InlineData("30d")]
    [InlineData("off")]
    public async Task A_node_with_values_that_the_ring_would_take_for_deleted_is_refused_and_keeps_them(string grace)
    {
        var outsider = _cluster.Add();
        outsider.ClockOffset = TimeSpan.FromDays(-11);
        await outsider.Start([], Repairs.Quick);
        await outsider.Client.Put("old", "kept");
        await outsider.Stop();
        outsider.ClockOffset = TimeSpan.Zero;

        var refusal = await Assert.ThrowsAsync<IOException>(
            () => outsider.Join(First, Two, $"kv.tombstones.gc-grace={grace}"));

        Assert.Contains("gc-grace or older, such as 'old'", refusal.Message);
        Assert.False(First.Host.Replication.Ring.IsMoving);
        await outsider.Start([], Repairs.Quick);
        Assert.Equal("kept", (await outsider.Client.Get("old")).Body);
    }
}
