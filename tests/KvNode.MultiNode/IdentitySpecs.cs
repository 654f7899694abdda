using KvNode.Ring;

namespace KvNode.MultiNode;

/// <summary>A node of a ring of two starts on a folder that is not its own.</summary>
public sealed class IdentitySpecs : IAsyncLifetime
{
    private const int Keys = 10;

    private readonly TestCluster _cluster = TestCluster.Empty();

    public IdentitySpecs() => (First, Second) = (_cluster.Add(), _cluster.Add());

    private TestNode First { get; }

    private TestNode Second { get; }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact, Needs(Need.Time)]
    public async Task The_folder_of_an_earlier_ring_is_refused_and_changes_nothing_in_the_later_one()
    {
        NodeErrors.Expect(2206);
        var earlier = await Found();
        Assert.True((await First.Client.Put("theirs", "v")).IsSuccess);
        await Second.Stop();
        await First.Change(new TakeOut(Second.Address));
        await First.Stop();
        Directory.Move(First.DataFolder, First.DataFolder + ".earlier");
        Directory.Delete(Second.DataFolder, recursive: true);
        var later = await Found();
        await First.Stop();
        Directory.Delete(First.DataFolder, recursive: true);
        Directory.Move(First.DataFolder + ".earlier", First.DataFolder);

        await _cluster.Start(First, Repairs.Quick);

        await Eventually.Holds(
            () => First.Client.Get("theirs", "ack=1"), answer => answer.Body.Contains("belongs to an earlier ring"),
            "it refuses requests", Repairs.Patience);
        Assert.NotEqual(earlier.Identity, later.Identity);
        Assert.Equal(later.Version, (await Second.Ring()).Version);
        Assert.Contains("belongs to another ring", (await Second.Client.Get("theirs")).Body);
        Assert.Equal(404, (int?)(await Second.Client.Get("theirs", "ack=1")).Status);
    }

    [Theory, Needs(Need.Time)]
    [InlineData(0)]
    [InlineData(1)]
    public async Task An_emptied_founder_or_joiner_that_names_no_peer_rejoins_and_keeps_what_it_took_alone(int lost)
    {
        await First.Start([], Repairs.Quick);
        await Second.Join(First);
        await Repairs.AreTheRing(First, Second);
        await First.Fill(Keys);
        var emptied = _cluster[lost];
        var other = _cluster[1 - lost];
        var identity = (await First.Ring()).Identity;
        await Task.WhenAll(First.Stop(), Second.Stop());
        Directory.Delete(emptied.DataFolder, recursive: true);
        await emptied.Start([], Repairs.Quick);
        Assert.True((await emptied.Client.Put("alone", "kept")).IsSuccess);

        await other.Start([], Repairs.Quick);

        await emptied.Host.WhenEnded.WaitAsync(Repairs.Patience);
        Assert.True(emptied.Host.WantsRestart);
        await emptied.Stop();
        await emptied.Start([], Repairs.Quick);
        await Eventually.Holds(
            () => other.Client.Get("alone"), answer => answer.Body == "kept", "it is refilled", Repairs.Patience);
        await new[] { emptied }.Hold(Keys + 1);
        Assert.Equal(identity, (await emptied.Ring()).Identity);
    }

    [Fact]
    public async Task A_member_starts_although_its_join_names_an_emptied_one_which_then_rejoins()
    {
        var identity = (await Found()).Identity;
        await Task.WhenAll(First.Stop(), Second.Stop());
        Directory.Delete(Second.DataFolder, recursive: true);
        await Second.Start([], Repairs.Quick);

        await First.Join(Second);

        await Second.Host.WhenEnded.WaitAsync(Repairs.Patience);
        Assert.True(Second.Host.WantsRestart);
        Assert.Equal(identity, (await First.Ring()).Identity);
    }

    private async Task<RingState> Found()
    {
        await Task.WhenAll(_cluster.Nodes.Select(node => _cluster.Start(node, Repairs.Quick)));
        return await _cluster.Nodes.AreFounded();
    }
}
