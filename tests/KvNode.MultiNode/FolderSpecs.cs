namespace KvNode.MultiNode;

/// <summary>A member starts with a data folder that is not the one that it has left behind.</summary>
public sealed class FolderSpecs : IAsyncLifetime
{
    private const int Keys = 20;
    private const string All = "ack=3&from=3";

    private static readonly string[] Settings =
        [.. Repairs.Quick, "kv.storage.durability=fsync", "kv.peers.history-interval=50ms"];

    private readonly TestCluster _cluster = TestCluster.Empty();

    private TestNode Node => _cluster[0];

    public async Task InitializeAsync()
    {
        TestNode[] nodes = [_cluster.Add(), _cluster.Add(), _cluster.Add()];
        await Start(nodes);
        await nodes.AreFounded();
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task Another_members_folder_is_refused_and_stays_usable_for_that_member()
    {
        var owner = _cluster[1];
        await Stop(Node, owner);
        Node.PutBack(owner.DataFolder);

        await IsRefused();
        // The history names the owner too, and a folder of an earlier release has only the file "address".
        Node.PutBack(null, "address");
        await IsRefused();
        Node.PutBack(owner.DataFolder, "address");
        Node.PutBack(null, "history");
        await IsRefused();

        await Start(owner);
        Assert.False(owner.HasLostData());

        async Task IsRefused() => Assert.Contains(
            $"belongs to the member {owner.Address}",
            (await Assert.ThrowsAsync<IOException>(() => Start(Node))).Message);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_copy_that_runs_without_the_informed_peer_learns_of_the_loss_later_however_much_it_has_written()
    {
        NodeErrors.Expect(2801);
        var (informed, other) = (_cluster[1], _cluster[2]);
        await Stop(other, Node);
        var snapshot = Node.Snapshot();
        await Start(Node);
        Assert.True((await Node.Client.Put("lost", "value")).IsSuccess);
        await informed.SavesRunOf(Node);
        await Stop(Node, informed);
        Node.PutBack(snapshot);
        await Start(Node, other);
        await Node.Fill(Keys);
        await Stop(Node);
        await Start(Node);
        Assert.False(Node.HasLostData());

        await Start(informed);

        await _cluster.Nodes.Agree("the loss is declared", ring => ring.Find(Node.Address)!.HasLostData);
        await _cluster.Nodes.Take(1).Hold(Keys + 1);
    }

    [Fact]
    public async Task Journal_and_state_that_are_older_are_a_loss_without_a_peers_report()
    {
        NodeErrors.Expect(2801);
        await Stop(Node);
        var snapshot = Node.Snapshot();
        await Start(Node);
        await Node.Fill(Keys, All);
        await Stop([.. _cluster.Nodes]);
        Node.PutBack(snapshot, "journal.db*", "state");

        await Start(Node);

        Assert.True(Node.HasLostData());
        await Start(_cluster[1], _cluster[2]);
        await _cluster.Nodes.Hold(3 * Keys);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_node_whose_repair_marks_are_deleted_gets_those_of_its_peers_by_a_refill()
    {
        NodeErrors.Expect(2801);
        await Node.Fill(Keys, All);
        await Eventually.Holds(
            Node.Repair, outcome => outcome.Repaired == outcome.Partitions, "a complete repair", Repairs.Patience);
        await Stop(Node);
        var cutoff = Node.HistoryOf().Cutoff;
        Node.PutBack(null, "repairs");

        await Start(Node);

        Assert.True(Node.HasLostData());
        await Eventually.Holds(
            () => Task.FromResult(Node.HistoryOf().Cutoff), now => now == cutoff, "the cutoff is back",
            Repairs.Patience);
    }

    [Fact, Needs(Need.Time)]
    public async Task Restarts_and_the_loss_of_the_files_that_may_be_deleted_raise_no_alarm()
    {
        await Node.Fill(Keys, All);
        await _cluster[1].SavesRunOf(Node);
        await Stop([.. _cluster.Nodes]);
        Node.PutBack(null, "clock", "lone", "address", "hints", "reserve");

        await Start([.. _cluster.Nodes]);

        await Task.WhenAll(_cluster.Nodes.Select((node, i) => node.SavesRunOf(_cluster[(i + 1) % 3])));
        Assert.DoesNotContain(_cluster.Nodes, node => node.HasLostData());
        await Node.AssertFilled(Keys, All);
    }

    private static Task Stop(params TestNode[] nodes) => Task.WhenAll(nodes.Select(node => node.Stop()));

    private async Task Start(params TestNode[] nodes)
    {
        await Task.WhenAll(nodes.Select(node => _cluster.Start(node, Settings)));
        await nodes.HaveMet();
    }
}
