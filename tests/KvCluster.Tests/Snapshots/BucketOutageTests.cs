using KvTesting.Banking;
using KvTesting.Network;
using Xunit.Abstractions;

namespace KvCluster.Tests.Snapshots;

/// <summary><c>KV_BUCKET_LAG_SECONDS=70</c> keeps the bucket down until the backup lags by this much.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.SeaweedFs, Need.Curl, Need.ShellTools)]
public sealed class BucketOutageTests(SharedRing ring, Seaweed s3, ITestOutputHelper output)
    : IClassFixture<Seaweed>, IDisposable
{
    private const string Bucket = "s3://followed/kv";
    private const int Lagging = 8;

    private readonly TimeSpan _maxLag = TimeSpan.FromSeconds(LongRun.Number("KV_BUCKET_LAG_SECONDS", 12));
    private readonly Commands _kv = new(ring.Cluster[0].Url);
    private readonly Shell _shell = new(ring.Cluster[0].Url);
    private volatile bool _isDown;

    private string Place => $"{Bucket} {s3.Options}";

    public void Dispose()
    {
        _kv.Dispose();
        _shell.Dispose();
    }

    [Fact]
    public async Task A_follower_lags_while_its_bucket_is_down_and_then_stores_all_that_it_has_missed()
    {
        await s3.CreateBucket(_shell, "followed");
        foreach (var (name, value) in Seaweed.Variables)
            _kv.Variables[name] = value;
        using var proxy = new TcpProxy(() => new Route(s3.Port) { ToServer = PassUnlessDown });
        var bank = new Bank("followed-bank/", Accounts: 32);
        await bank.Open(ring.Clients[0]);
        await using var load = new BankLoad(bank, ring.Clients, clients: 3);
        using var followed = new FollowedBank(_kv, Place, bank, load);
        followed.Start($"{Bucket} --s3-endpoint http://{proxy.Address} --s3-region us-east-1 --prefix {bank.Prefix}");
        await followed.ReachPoint();

        _isDown = true;
        await load.WaitForProgress(transfers: 20);
        await Shell.Says(followed.Follower, "Cannot write");
        Assert.Contains("lacks the writes of the last", await ProbeEndsWith(Lagging));
        _isDown = false;

        await followed.ReachPoint();
        await ProbeEndsWith(0);
        await load.StopAndCheck();
        output.WriteLine($"{load}\n{followed.Follower.Output}");
        await followed.RestoreEach();
    }

    private Task<byte[]> PassUnlessDown(byte[] bytes, CancellationToken end) =>
        _isDown ? throw new IOException("The bucket is down.") : Task.FromResult(bytes);

    /// <summary>The probe does not go through the proxy, so only the age of the last point can fail it.</summary>
    private async Task<string> ProbeEndsWith(int code)
    {
        var probe = await Eventually.Holds(
            () => _kv.Run($"snapshot list {Place} --max-lag {_maxLag.TotalSeconds}s"), ended => ended.Code == code,
            $"the probe ends with {code}", _maxLag + Eventually.Patience, everyMs: 2000);
        return probe.Said;
    }
}
