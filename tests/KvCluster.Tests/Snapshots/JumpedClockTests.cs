namespace KvCluster.Tests.Snapshots;

/// <summary>The clock of a ring of one has jumped two days ahead, and its versions have not followed yet.</summary>
public sealed class JumpedClockTests : IDisposable
{
    private readonly Cluster _cluster = Cluster.Of(1);
    private readonly TestFolder _place = new();
    private readonly JumpingClocks _clocks;
    private readonly Commands _kv;

    public JumpedClockTests()
    {
        _clocks = new JumpingClocks(_cluster.Nodes);
        _kv = new Commands(_cluster[0].Url);
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task A_save_prunes_no_recent_snapshot()
    {
        await _cluster.StartStopped();
        await Write(_cluster[0]);
        await _kv.Succeed("snapshot save", _place.Path);

        await Jump();
        await _kv.Succeed("snapshot save --keep-for 1d", _place.Path);

        Assert.Equal(2, Directory.GetDirectories(_place.Path).Length);
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task A_restore_that_would_lower_fencing_tokens_is_refused()
    {
        await SaveFromRingOneDayAhead();
        await _cluster.StartStopped();

        await Jump();
        // A restore needs a ring without keys, and this one would return with the clock.
        using var client = new RawClient(_cluster[0].Url);
        Assert.True((await client.Delete("brief")).IsSuccess);
        var (exitCode, said) = await _kv.Run("snapshot restore", _place.Path);

        Assert.Contains("fencing tokens would go backwards", said);
        Assert.Equal(1, exitCode);
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task The_deletion_of_a_prefix_includes_the_values_that_the_jump_hides()
    {
        await _cluster.StartStopped();
        using var client = new RawClient(_cluster[0].Url);
        await Jump();

        Assert.True((await client.Call(HttpMethod.Delete, "/v0/keys?prefix=brief")).IsSuccess);
        _clocks.Correct();

        Assert.Equal(404, (int?)(await client.Get("brief")).Status);
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task An_export_includes_the_values_that_the_jump_hides()
    {
        await _cluster.StartStopped();
        await Jump();
        var file = Path.Combine(_place.Path, "export.jsonl");

        await _kv.Succeed("export", file);

        Assert.Contains("brief", await File.ReadAllTextAsync(file));
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task A_miss_warns_of_the_jump_while_it_is_held()
    {
        await _cluster.StartStopped();
        using var http = new HttpClient { BaseAddress = new Uri($"{_cluster[0].Url}") };
        await Jump();

        Assert.Equal((true, true), await Warnings(http));
        _clocks.Correct();

        Assert.Equal((false, false), await Warnings(http));
    }

    public void Dispose()
    {
        _kv.Dispose();
        _cluster.Dispose();
        _clocks.Dispose();
        _place.Dispose();
    }

    private static async Task Write(Node node)
    {
        using var client = new RawClient(node.Url);
        await Eventually.Holds(async () => (await client.Put("k", "v")).IsSuccess, "the ring takes a write");
    }

    private static async Task<(bool OfRead, bool OfBatch)> Warnings(HttpClient http)
    {
        using var read = await http.GetAsync("/v0/entity?id=missing");
        using var body = new StringContent(
            """{"operations":[{"op":"delete","key":"missing","ifMatch":"*"}]}""", null, "application/json");
        using var batch = await http.PostAsync("/v0/batch", body);
        return (read.Headers.Contains("Kv-Held-Time"), batch.Headers.Contains("Kv-Held-Time"));
    }

    private async Task SaveFromRingOneDayAhead()
    {
        using var source = Cluster.Of(1);
        using var clocks = new JumpingClocks(source.Nodes, seconds: 86_400);
        using var kv = new Commands(source[0].Url);
        clocks.Jump();
        await source.StartStopped();
        await Write(source[0]);
        await kv.Succeed("snapshot save", _place.Path);
    }

    private async Task Jump()
    {
        using var client = new RawClient(_cluster[0].Url);
        await Eventually.Holds(async () => (await client.Put("brief", "v", "ttl=1h")).IsSuccess, "it takes a write");
        _clocks.Jump();
        await Eventually.Holds(async () => (int?)(await client.Get("brief")).Status == 404, "expiry follows the jump");
    }
}
