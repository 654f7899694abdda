using KvNode.Lifecycle;
using KvNode.Logging;
using KvTesting.Postgres;
using KvTesting.Secure;
using KvTesting.Telemetry;
using ReleasedStorage;

namespace KvNode.MultiNode.Supervision;

/// <summary>Failures that end a node or make it not ready, and parts that only some nodes have.</summary>
public sealed class SingleNodeSpecs : IAsyncLifetime
{
    private readonly TestCluster _cluster = TestCluster.Empty();
    private readonly RecordingLog _log = new();

    public static TheoryData<string> Vital =>
        ["journal", "journal-plugin", "segments-plugin", "stop-signal"];

    /// <summary>The parts that have a test of their own below.</summary>
    internal static string[] Others => ["row-loader", "access", "folder", "postgres"];

    private TestNode Node => _cluster[0];

    public Task InitializeAsync()
    {
        _cluster.Add().Loggers = _log;
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _log.Dispose();
    }

    [Theory]
    [MemberData(nameof(Vital))]
    public async Task A_part_that_cannot_be_restarted_ends_the_node_which_has_lost_nothing(string part)
    {
        await Start(part == "segments-plugin" ? ["kv.storage.journal=segments"] : []);
        await Node.Fill(5);
        var actor = await Node.Find(part);

        var thrown = actor.ThrowAtNextMessage();
        actor.Self.Tell(new Failures.Poke(), ActorRefs.NoSender);

        await thrown;
        await AssertEndsWithoutLoss(part);
    }

    [Fact]
    public async Task Replicas_that_fail_to_settle_a_write_end_the_node()
    {
        await Start();
        await Node.Fill(5);
        var actor = await Node.Find("replicas");

        var thrown = actor.ThrowAtNextMessage();
        actor.Self.Tell(new Replica.Journaling.JournalRefusal(null!, "refused"), ActorRefs.NoSender);

        await thrown;
        await AssertEndsWithoutLoss("replicas");
    }

    [Fact]
    public async Task A_part_that_keeps_failing_shows_in_readiness_and_in_its_metric()
    {
        await Start();
        var flusher = await Node.Find("flusher");
        using var metrics = new MetricsClient();

        for (var i = 0; i < 4; i++)
            await flusher.Throw();
        Assert.True(Node.Host.Status.IsReady);
        await flusher.Throw();

        Assert.Equal("the part 'flusher' has failed 5 times in a row: see the log", Node.Host.Status.Reason);
        var samples = (await metrics.Read(Node)).Samples;
        Assert.Equal((0, 5), (samples["kv_ready"], samples["kv_part_failures_total{part=\"flusher\"}"]));
        await Eventually.Holds(
            () => _log.Lines.Any(line => line.Contains("the part 'flusher' failed, and restarts in 1600 ms")),
            "the last failure is logged");
    }

    [Fact]
    public async Task Whoever_has_asked_a_part_that_fails_does_not_wait_for_ever()
    {
        await Start();
        var surveyor = await Node.Find("surveyor");
        _ = surveyor.ThrowAtNextMessage();

        var failure = await Assert.ThrowsAsync<AskTimeoutException>(() =>
            surveyor.Self.Ask<string>("anything", Timeout.InfiniteTimeSpan).WaitAsync(Eventually.Patience));

        Assert.Contains("the part 'surveyor' failed before it answered", failure.Message);
    }

    [Fact]
    public async Task A_loop_that_fails_ends_the_node()
    {
        await Start();
        await Node.Fill(5);

        Task.FromException(new InvalidOperationException(Failures.Reason)).EndNodeOnFailure(Node.Host.System, "loop");

        await AssertEndsWithoutLoss("loop");
    }

    [Fact]
    public async Task The_log_goes_on_after_its_actor_has_thrown()
    {
        await Start();

        await Node.Actors().Single(cell => cell.Props.Type == typeof(HostLogger)).Throw();

        await Eventually.Holds(() => _log.Lines.Any(line => line.Contains(Failures.Reason)), "the failure is logged");
    }

    [Fact]
    public async Task A_row_loader_that_throws_loads_again()
    {
        await Start($"kv.storage.provider={ConfigLayers.Quote(typeof(OwnStorage).AssemblyQualifiedName!)}");

        await (await Node.Find("row-loader", "row-loader-0")).Throw();

        Assert.Equal(404, (int?)(await Node.Client.Get("absent")).Status);
    }

    [Fact]
    public async Task Access_files_are_reloaded_after_their_reloader_has_thrown()
    {
        using var secure = new TestSecureFolder();
        await Start($"kv.access.folder={ConfigLayers.Quote(secure.Path)}", "kv.http.https-port=0");

        await (await Node.Find("access")).Throw();

        using var http = secure.Client(secure.AddKey("late", "admin = true"));
        var url = new Uri($"https://127.0.0.1:{Node.Host.HttpsPort}/v0/cluster");
        await Eventually.Holds(async () => (await http.GetAsync(url)).IsSuccessStatusCode, "the new key is known");
        await Node.Stop();
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task The_data_folder_is_watched_after_its_monitor_has_thrown()
    {
        NodeErrors.Expect(2804);
        await Start();

        await (await Node.Find("folder")).Throw();
        File.Delete(Path.Combine(Node.DataFolder, "lock"));

        await Node.Host.WhenEnded.WaitAsync(Eventually.Patience);
        Assert.Contains(_log.Lines, line => line.Contains("lock is gone"));
    }

    [Fact, Needs(Need.Postgres)]
    public async Task The_schema_is_watched_after_its_monitor_has_thrown()
    {
        await Start(
            "kv.storage.provider=postgres", $"kv.storage.postgres.schema=kv_{Guid.NewGuid():n}",
            $"kv.storage.postgres.connection-string={ConfigLayers.Quote(PostgresServer.Shared.ConnectionString)}");
        var monitor = await Node.Find("postgres");

        await monitor.Throw();

        await monitor.Throw(awaitsTimer: true);
        Assert.True((await Node.Client.Put("key", "value")).IsSuccess);
    }

    private Task Start(params string[] settings)
    {
        NodeErrors.Expect(Failures.Reason);
        return Node.Start([], settings);
    }

    private async Task AssertEndsWithoutLoss(string part)
    {
        await Node.Host.WhenEnded.WaitAsync(Eventually.Patience);
        Assert.Contains(_log.Lines, line => line.Contains($"the part '{part}' failed, so the node stops"));
        await Node.Stop();
        await Node.Start([]);
        await Node.AssertFilled(5);
    }
}
