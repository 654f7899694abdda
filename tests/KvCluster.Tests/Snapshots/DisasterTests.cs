using System.Text;
using KvCluster.Tests.Bulk;
using KvCluster.Tests.Conditions;
using KvCluster.Tests.Data;

namespace KvCluster.Tests.Snapshots;

/// <summary>Six nodes under writes are saved while the one being read is killed, and restored into five.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.ShellTools)]
public sealed class DisasterTests(SixNodes source, SharedRing target) : IClassFixture<SixNodes>, IDisposable
{
    private const int Rows = 2500;

    private readonly Shell _shell = new(source.Cluster[5].Url);
    private readonly Entries _source = new(source.Cluster[5].Url);
    private readonly Entries _target = new(target.Cluster[0].Url);
    private volatile int _acknowledged;

    public void Dispose()
    {
        _shell.Dispose();
        _source.Dispose();
        _target.Dispose();
    }

    [Fact]
    public async Task Every_acknowledged_write_comes_back_from_a_folder()
    {
        await SaveAndRestore("from-folder/", "place");

        Assert.Equal("700 700 600 600", await _shell.Run("stat -c %a place place/* place/*/* | xargs"));
    }

    [Fact, Needs(Need.SeaweedFs, Need.Curl)]
    public async Task Every_acknowledged_write_comes_back_from_S3()
    {
        using var s3 = new Seaweed();
        await Task.WhenAll(s3.CreateBucket(_shell, "backups"), source.Cluster.StartStopped());
        var place = $"'s3://backups/a b+ü' {s3.Options}";

        await SaveAndRestore("from-s3/", place);

        Assert.Matches(@"\nPruned .*\n1\n.*Cannot list s3://backups.*Check the credentials.*$", await _shell.Run(
            $"""
            {Seaweed.Credentials}
            akka-kv snapshot save {place} --prefix from-s3/ --keep 1 --timeout 1m
            akka-kv snapshot list {place} --json | wc -l
            AWS_SECRET_ACCESS_KEY=wrong akka-kv snapshot verify {place}
            """));
    }

    private async Task SaveAndRestore(string prefix, string place)
    {
        await source.Cluster.StartStopped();
        Assert.StartsWith("Imported 2,500", await _shell.Run(
            $$"""seq {{Rows}} | sed 's|.*|{"key":"{{prefix}}&","value":"&"}|' | akka-kv import --timeout 1m"""));
        using var stop = new CancellationTokenSource();
        var writing = Write(prefix, stop.Token);
        int before;
        try
        {
            before = await Eventually.Holds(() => Task.FromResult(_acknowledged), n => n >= 20, "writes", Shell.Limit);
            await SaveWhileKilling(prefix, place);
        }
        finally
        {
            await stop.CancelAsync();
            await writing;
        }

        Assert.Contains("\nRestored ", await _shell.Run(
            $"{Seaweed.Credentials}; akka-kv snapshot restore {place} --url {target.Cluster[1].Url} --timeout 1m"));
        var restored = (await _target.Under(prefix)).ToDictionary(
            entry => entry.Key, entry => Encoding.UTF8.GetString(Convert.FromBase64String(entry.Value)));
        Assert.All(Enumerable.Range(1, Rows + before), i => Assert.Equal($"{i}", restored.GetValueOrDefault($"{i}")));
    }

    private async Task SaveWhileKilling(string prefix, string place)
    {
        // Past the first page of values, and before the last.
        using var wire = new Tripwire(source.Cluster.Nodes.Take(3), bytes: 180_000);
        var saving = _shell.Run(
            $"{Seaweed.Credentials}; akka-kv snapshot save {place} --prefix {prefix} --url {wire.Urls} --timeout 1m");
        if (await Task.WhenAny(wire.Tripped, saving) == saving)
            Assert.Fail($"The save ended before a node was killed: {await saving}");
        await (await wire.Tripped).Kill();
        wire.Cut();
        Assert.StartsWith("Saved ", await saving);
    }

    private async Task Write(string prefix, CancellationToken stop)
    {
        for (var i = 1; !stop.IsCancellationRequested; i++)
        {
            await _source.Put($"{prefix}{Rows + i}", Encoding.UTF8.GetBytes($"{Rows + i}"));
            _acknowledged = i;
        }
    }
}
