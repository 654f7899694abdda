using KvTesting.Banking;

namespace KvCluster.Tests.Snapshots;

/// <summary>Runs <c>snapshot follow</c> beside transfers, and notes what some of its points must hold.</summary>
/// <param name="place">With the options of its store.</param>
internal sealed class FollowedBank(Commands kv, string place, Bank bank, BankLoad load) : IDisposable
{
    private readonly List<(string Time, IReadOnlyList<Transfer> Acknowledged)> _points = [];
    private ChildProcess? _follower;

    public ChildProcess Follower => _follower ?? throw new InvalidOperationException("no follower was started");

    /// <summary>Kills the former follower, if there is one.</summary>
    /// <param name="line">The arguments after <c>follow</c>, between spaces.</param>
    public void Start(string line)
    {
        _follower?.Dispose();
        _follower = new([KvNodeBinary.Path, "snapshot", "follow", .. line.Split(' ')], kv.Variables, folder: kv.Folder);
    }

    /// <summary>Waits for further transfers, and then for a point that must hold them.</summary>
    /// <returns>The point's time.</returns>
    public async Task<string> ReachPoint()
    {
        await load.WaitForProgress(transfers: 10);
        var (acknowledged, now) = (load.Ledger.Acknowledged, DateTimeOffset.UtcNow);
        var seen = await Eventually.Holds(
            async () => (Point: await PointThatCovers(now), Follower.Output),
            found => found.Point is not null || Follower.HasExited, "a point", 2 * Eventually.Patience, everyMs: 1000);
        Assert.False(Follower.HasExited, Follower.Output);
        _points.Add((seen.Point!, acknowledged));
        return seen.Point!;
    }

    /// <summary>Restores the points that were reached into another ring, and checks the books of each.</summary>
    /// <returns>For each point's time, the transfers that it holds.</returns>
    public async Task<Dictionary<string, IReadOnlyList<Transfer>>> RestoreEach()
    {
        using var other = await Cluster.Start(1);
        using var restored = new RawClient(other[0].Url);
        (kv.Variables["KV_API_KEY"], kv.Variables["KV_CA"]) = ("", "");
        var held = new Dictionary<string, IReadOnlyList<Transfer>>();
        // No key is ever deleted, so each point overwrites all of the one before.
        foreach (var (time, acknowledged) in _points)
        {
            await kv.Succeed($"snapshot restore {place} --at {time} --overwrite --url {other[0].Url} --timeout 1m");
            held[time] = await bank.Reconcile(restored);
            Assert.Empty(acknowledged.Except(held[time]));
        }

        return held;
    }

    public void Dispose() => _follower?.Dispose();

    private async Task<string?> PointThatCovers(DateTimeOffset time)
    {
        var listing = await kv.Run($"snapshot list {place} --json");
        return listing.Said.Split('\n').Where(line => line.StartsWith('{')).Select(line => JsonNode.Parse(line)!)
            .Where(snapshot => (DateTimeOffset?)snapshot["completeUntil"] > time)
            .Select(snapshot => (string?)snapshot["lastPoint"]).LastOrDefault();
    }
}
