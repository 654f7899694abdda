namespace KvCluster.Tests.Moves;

/// <summary>Three nodes become five and three again; then one is replaced, and one emptied. All under load.</summary>
/// <param name="kills">In how many of the four steps a random node is killed, at a random moment.</param>
internal sealed class MoveRun(MovingCluster cluster, Ballast ballast, Random chance, int kills)
{
    private const int Copies = 3;

    /// <summary>What a node stores beside the ballast: the load's keys, indexes and filters.</summary>
    private const long Slack = 1_000_000;

    private LoadDriver _load = null!;
    private int _kills;

    /// <summary>The kills that came before their step was over.</summary>
    public int KillsInMoves { get; private set; }

    /// <returns>What the clients have seen.</returns>
    public async Task<History> Run()
    {
        await cluster.Found();
        await ballast.Write(cluster.Running[0]);
        var history = new History();
        await using var load = _load = new LoadDriver(
            cluster.Nodes.Select(node => node.Url), history, workers: 3, seed: chance.Next(1000), keysPerWorker: 50)
        {
            IsLight = true,
        };
        await Grow();
        await Shrink();
        await Replace();
        await Empty();
        await load.WaitForProgress(100, MovingCluster.Limit);
        await load.Stop();
        await load.ReadAll();
        return history;
    }

    private async Task Grow()
    {
        foreach (var node in cluster.Nodes.Except(cluster.Running).ToList())
            cluster.Join(node);
        await cluster.Moves();
        await Finish(members: 5);
        await ballast.AssertCopies(cluster.Running, Copies);
        // Each of the first three had all the data, and keeps three fifths of it.
        foreach (var node in cluster.Nodes.Take(3))
            await TakesAtMost(node, ballast.Bytes * 3 / 4);
    }

    private async Task Shrink()
    {
        Node[] leaving = [.. cluster.Running.OrderBy(_ => chance.Next()).Take(2)];
        cluster.Leaving.AddRange(leaving);
        await cluster.Command(["leave", .. leaving.Select(MovingCluster.AddressOf)]);
        await Finish(members: 3);
        foreach (var node in leaving)
        {
            if (cluster.HasLeft(node))
            {
                await node.Process.WaitForExit(MovingCluster.Limit);
                Assert.Contains("has left the ring. To rejoin", node.Process.Output);
            }
            else
            {
                await TakesAtMost(node, 0);
            }

            await cluster.Destroy(node);
        }

        await ballast.AssertCopies(cluster.Running, Copies);
    }

    private async Task Replace()
    {
        var dead = Any();
        var spare = cluster.Nodes.Except(cluster.Running).First();
        await cluster.Destroy(dead);
        await cluster.Command("replace", MovingCluster.AddressOf(dead), MovingCluster.AddressOf(spare));
        cluster.Join(spare);
        await Finish(members: 3);
        await ballast.AssertCopies(cluster.Running, Copies);
    }

    private async Task Empty()
    {
        var node = Any();
        await cluster.Destroy(node);
        cluster.Join(node);
        await Finish(members: 3);
        await ballast.AssertCopies(cluster.Running, Copies);
    }

    private async Task Finish(int members)
    {
        if (_kills++ < kills)
        {
            // The load is the clock: more data takes more of its writes to move.
            await _load.WaitForProgress(chance.Next(100 + (int)(ballast.Bytes / 500_000)), MovingCluster.Limit);
            KillsInMoves += await cluster.IsMoving() ? 1 : 0;
            var victim = Any();
            await victim.Kill();
            cluster.Join(victim);
        }

        await _load.HurryDuring(cluster.Settle(members));
    }

    private static async Task TakesAtMost(Node node, long bytes) => await Eventually.Holds(
        () => Task.FromResult(MovingCluster.SpaceOf(node)), space => space <= bytes + Slack,
        $"{MovingCluster.AddressOf(node)} gives its disk space back", MovingCluster.Limit);

    private Node Any() => cluster.Running[chance.Next(cluster.Running.Count)];
}
