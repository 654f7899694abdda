using KvCluster.Tests.Bulk;

namespace KvCluster.Tests.Snapshots;

/// <summary>A ring under writes is saved while the node being read is killed, and restored into another.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.ShellTools)]
public sealed class DisasterTests(SharedRing source) : IDisposable
{
    private const int Rows = 2500;
    private const string Prefix = "disaster/";

    private readonly Shell _shell = new(source.Cluster[4].Url);
    private readonly Entries _source = new(source.Cluster[4].Url);
    private volatile int _acknowledged;

    public void Dispose()
    {
        _shell.Dispose();
        _source.Dispose();
    }

    [Fact]
    public async Task Every_acknowledged_write_comes_back_from_a_folder()
    {
        Assert.StartsWith("Imported 2,500", await _shell.Run(
            $$"""seq {{Rows}} | sed 's|.*|{"key":"{{Prefix}}&","value":"&"}|' | akka-kv import --timeout 1m"""));
        var before = await SaveUnderWrites();

        using var target = await Cluster.Start(1);
        using var entries = new Entries(target[0].Url);
        Assert.Contains(
            "\nRestored ", await _shell.Run($"akka-kv snapshot restore place --url {target[0].Url} --timeout 1m"));
        var restored = (await entries.Under(Prefix)).ToDictionary(
            entry => entry.Key, entry => Encoding.UTF8.GetString(Convert.FromBase64String(entry.Value)));
        Assert.All(Enumerable.Range(1, Rows + before), i => Assert.Equal($"{i}", restored.GetValueOrDefault($"{i}")));
        Assert.Equal("700 700 600 600", await _shell.Run("stat -c %a place place/* place/*/* | xargs"));
    }

    /// <returns>How many of the writes were acknowledged before the save began.</returns>
    private async Task<int> SaveUnderWrites()
    {
        using var stop = new CancellationTokenSource();
        var writing = Write(stop.Token);
        try
        {
            var before =
                await Eventually.Holds(() => Task.FromResult(_acknowledged), n => n >= 20, "writes", Shell.Limit);
            await SaveWhileKilling();
            return before;
        }
        finally
        {
            await stop.CancelAsync();
            await source.Cluster.StartStopped();
            await source.WaitUntilServing();
            await writing;
        }
    }

    private async Task SaveWhileKilling()
    {
        // Past the first page of values, and before the last.
        using var wire = new Tripwire(source.Cluster.Nodes.Take(3), bytes: 180_000);
        var saving = _shell.Run($"akka-kv snapshot save place --prefix {Prefix} --url {wire.Urls} --timeout 1m");
        if (await Task.WhenAny(wire.Tripped, saving) == saving)
            Assert.Fail($"The save ended before a node was killed: {await saving}");
        await (await wire.Tripped).Kill();
        wire.Cut();
        Assert.Matches(@"^akka-kv: Warning: The ring left out .*\nSaved ", await saving);
    }

    private async Task Write(CancellationToken stop)
    {
        for (var i = 1; !stop.IsCancellationRequested; i++)
        {
            await _source.Put($"{Prefix}{Rows + i}", Encoding.UTF8.GetBytes($"{Rows + i}"));
            _acknowledged = i;
        }
    }
}
