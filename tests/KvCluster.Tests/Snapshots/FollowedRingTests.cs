using KvTesting.Banking;
using Xunit.Abstractions;

namespace KvCluster.Tests.Snapshots;

/// <summary>A secured ring of five nodes is followed with the least rights, while a sixth node joins.</summary>
[Needs(Need.Time)]
public sealed class FollowedRingTests : IDisposable
{
    private const int Joiner = 5;

    private readonly Cluster _cluster = new(new RingOptions
    {
        Nodes = Joiner + 1,
        Joiners = 1,
        IsSecure = true,
        JoinsCluster = false,
        // By default a move gives way to the clients, who leave it no CPU time here.
        Settings = ["kv.repair.time-share=1", "kv.storage.background-nice=0"],
    });

    private readonly Bank _bank = new("bank/", Accounts: 32);
    private readonly ITestOutputHelper _output;
    private readonly RawClient[] _nodes;
    private readonly Commands _kv;

    public FollowedRingTests(ITestOutputHelper output)
    {
        _output = output;
        _nodes = [.. _cluster.Founders.Select(node => new RawClient(_cluster.UrlOf(node), _cluster.NewHttpClient()))];
        _kv = new(_cluster.UrlOf(_cluster[0]));
    }

    public void Dispose()
    {
        _kv.Dispose();
        Array.ForEach(_nodes, node => node.Dispose());
        _cluster.Dispose();
    }

    [Fact]
    public async Task Its_points_add_up_through_a_kill_of_the_follower_and_a_join_and_it_is_reverted_to_one()
    {
        var followerKey = _cluster.Secure!.AddKey("follower", """read = [""], monitor = on""");
        var reverterKey = _cluster.Secure.AddKey("reverter", $"""write = ["{_bank.Prefix}"]""");
        await Task.WhenAll(_cluster.Founders.Select(_cluster.Restart));
        await _bank.Open(_nodes[0]);
        await using var load = new BankLoad(_bank, _nodes, clients: 5);
        using var followed = new FollowedBank(_kv, "place", _bank, load);
        Use(followerKey);
        followed.Start("place");
        await followed.ReachPoint();

        followed.Follower.Kill();
        await load.WaitForProgress(transfers: 10);
        followed.Start("place");
        var afterKill = await followed.ReachPoint();
        Assert.Contains("Resuming the changes", followed.Follower.Output);

        _cluster.Launch(_cluster[Joiner]);
        await Eventually.Holds(() => ReachPointUnlessJoined(followed), "the move ends", 6 * Eventually.Patience);
        await followed.ReachPoint();
        await load.StopAndCheck();
        followed.Follower.Kill();
        _output.WriteLine($"{load}\n{followed.Follower.Output}");

        var held = await followed.RestoreEach();
        Use(reverterKey);
        await _kv.Succeed($"snapshot revert place --prefix {_bank.Prefix} --at {afterKill} --timeout 1m");
        Assert.Equal(held[afterKill], await _bank.Reconcile(_nodes[1]));
    }

    private void Use(string apiKey) =>
        (_kv.Variables["KV_CA"], _kv.Variables["KV_API_KEY"]) = (_cluster.Secure!.CaFile, apiKey);

    /// <returns>Whether the joiner is a member.</returns>
    private async Task<bool> ReachPointUnlessJoined(FollowedBank followed)
    {
        Assert.True(_cluster[Joiner].IsRunning, _cluster[Joiner].Process.Output);
        var answer = await _nodes[0].Call(HttpMethod.Get, "/v0/cluster");
        if (answer.IsSuccess && JsonNode.Parse(answer.Body) is { } report && !(bool)report["moving"]!
            && report["members"]!.AsArray().Count(member => (string?)member!["place"] == "member") > Joiner)
        {
            return true;
        }

        await followed.ReachPoint();
        return false;
    }
}
