using Microsoft.Extensions.Caching.StackExchangeRedis;
using StackExchange.Redis;

namespace KvBench.Caching;

/// <summary>One Redis server that syncs each write before it answers, behind Microsoft's cache.</summary>
internal sealed class RedisRing() : Ring("Redis", 1)
{
    private readonly RedisServer _server = new("--appendonly", "yes", "--appendfsync", "always");
    private ConnectionMultiplexer? _connection;
    private RedisCache? _cache;

    public override IReadOnlyList<Way> Ways { get; } = [new("multiplexed", IsShared: true)];

    /// <summary>How many commands the cache has sent so far.</summary>
    public long Commands => _connection?.GetCounters().Interactive.OperationCount ?? 0;

    public override ChildProcess ProcessOf(int server) => _server.Process;

    public override async Task Start()
    {
        await _server.WaitUntilReady();
        var connection = _connection = await ConnectionMultiplexer.ConnectAsync(_server.ConnectionString);
        _cache = new RedisCache(new RedisCacheOptions
        {
            ConnectionMultiplexerFactory = () => Task.FromResult<IConnectionMultiplexer>(connection),
        });
        await WaitUntilWhole();
    }

    public override IStoreClient Connect(int server) =>
        CacheClient.Of(_cache ?? throw new InvalidOperationException("Redis was not started"));

    protected override void End()
    {
        _cache?.Dispose();
        _connection?.Dispose();
        _server.Dispose();
    }

    protected override string FolderOf(int server) => _server.Folder;

    protected override Task<Answer> Check() => ProbeAll(Connect);
}
