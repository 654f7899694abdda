using KvNode.Backup;
using KvNode.Files;
using KvNode.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace KvNode.Tests.Backup;

public sealed class RestoreServiceTests : BackupTest
{
    private readonly FakeLogger _log = new();

    [Fact]
    public async Task An_empty_member_fails_on_a_missing_backup_whatever_its_peers_would_say()
    {
        var failure = await Assert.ThrowsAsync<IOException>(
            () => Run(new Source { IsCertain = false }, "kv.ring.nodes=\"127.0.0.1:1,127.0.0.1:2\""));

        Assert.Contains("there is no folder", failure.Message);
        Assert.Equal(0, _log.Collector.Count);
    }

    [Theory]
    [InlineData(true, LogLevel.Information)]
    [InlineData(false, LogLevel.Warning)]
    public async Task A_node_with_data_starts_although_the_place_is_gone(bool isCertain, LogLevel level)
    {
        SmallFolder.Make(Data);

        await Run(new Source { IsCertain = isCertain });

        Assert.Equal(level, _log.LatestRecord.Level);
        Assert.Equal(SmallFolder.Rows, SmallFolder.Entries(Data).Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Lower_tokens_come_with_a_warning_even_if_the_clock_is_right(bool allowsLowerTokens)
    {
        await Run(new Source { AllowsLowerTokens = allowsLowerTokens });

        Assert.True(File.Exists(new FolderFiles(Data).Format));
        Assert.Equal(allowsLowerTokens, _log.Collector.GetSnapshot().Any(line => line.Level == LogLevel.Warning));
    }

    private Task Run(Source source, params string[] more)
    {
        var settings = NodeSettings.Read(ConfigLayers.Load(
            [], ["kv.node.host=127.0.0.1", "kv.node.remote-port=1", $"kv.node.data={Data}", .. more]));
        var (time, loggers) = (TimeProvider.System, NodeErrors.Loggers);
        var start = new SnapshotStart(settings, new CurrentAccess(settings, time, loggers, _log), time, loggers, _log);
        return new RestoreService(new RestoreSource(Target, source), settings, start, time, _log)
            .StartAsync(CancellationToken.None);
    }

    private sealed class Source : ISnapshotSource
    {
        public bool IsCertain { get; init; } = true;

        public bool AllowsLowerTokens { get; init; }

        public ISnapshot Open(ILogger log) => new ListedSnapshot([new SnapshotEntry("k", [1], ExpiresAt: null)]);
    }
}
