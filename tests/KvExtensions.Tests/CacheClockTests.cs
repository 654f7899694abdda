using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>Time passes by moving the ring's clock and starting a new instance. Numbers are minutes.</summary>
public sealed class CacheClockTests : IDisposable
{
    private readonly TimedStore _store = new();
    private readonly List<ServiceProvider> _instances = [];

    /// <summary>The ring's lead over this machine, the reader's over the writer, and whether nodes are old.</summary>
    public static TheoryData<int, int, bool> Clocks { get; } = new()
    {
        { 0, 300, false }, { 0, -300, false }, { 500, 300, false }, { -500, -300, false }, { -500, 0, false },
        { 500, -300, true }, { -500, 300, true },
    };

    private double Left => Math.Round(_store.LeftOf("cache/k")!.Value.TotalMinutes);

    public void Dispose() => _instances.ForEach(instance => instance.Dispose());

    [Theory]
    [MemberData(nameof(Clocks))]
    public async Task A_read_renews_a_sliding_entry_once(int ring, int reader, bool hasOlderNodes)
    {
        (_store.Lead, _store.HasOlderNodes) = (Minutes(ring), hasOlderNodes);
        await Start(0).SetAsync("k", [1], new() { SlidingExpiration = Minutes(100) });
        _store.Lead += Minutes(50);
        var cache = Start(reader);

        Assert.NotNull(await cache.GetAsync("k"));
        var writes = _store.Writes;
        Assert.NotNull(await cache.GetAsync("k"));

        Assert.Equal((110, writes), (Left, _store.Writes));
    }

    [Theory]
    [MemberData(nameof(Clocks))]
    public async Task A_relative_expiration_lasts_as_long_for_every_reader(int ring, int reader, bool hasOlderNodes)
    {
        (_store.Lead, _store.HasOlderNodes) = (Minutes(ring), hasOlderNodes);
        await Start(0).SetAsync("k", [1], For(100));
        _store.Lead += Minutes(99);
        var cache = Start(reader);

        Assert.NotNull(await cache.GetAsync("k"));
        await cache.SetAsync("tells the time", [1], For(1));
        Assert.NotNull(await cache.GetAsync("k"));
        Assert.Equal(1, Left);
    }

    [Theory]
    [MemberData(nameof(Clocks))]
    public async Task Sliding_stops_at_the_limit_of_the_writer(int ring, int reader, bool hasOlderNodes)
    {
        (_store.Lead, _store.HasOlderNodes) = (Minutes(ring), hasOlderNodes);
        await Start(0).SetAsync("k", [1], For(200).SetSlidingExpiration(Minutes(100)));

        foreach (var left in new[] { 110, 80, 20 })
        {
            _store.Lead += Minutes(60);
            Assert.NotNull(await Start(reader).GetAsync("k"));
            Assert.Equal(left, Left);
        }
    }

    [Theory]
    [InlineData(0, 0, 1)]
    [InlineData(0, 1, 2)]
    [InlineData(1, 0, 3)]
    public async Task Only_the_first_set_pays_for_a_wrong_clock(int ring, int versions, int firstWrites)
    {
        (_store.Lead, _store.VersionLead) = (Minutes(ring), Minutes(versions));
        var cache = Start(0);

        await cache.SetAsync("k", [1], For(100));
        Assert.Equal(firstWrites, _store.Writes);
        await cache.SetAsync("k", [2], For(100));
        Assert.Equal(firstWrites + 1, _store.Writes);
    }

    [Fact]
    public async Task A_failure_to_read_the_time_is_logged_and_fails_no_call()
    {
        (_store.Lead, _store.RefusesPlainPuts) = (Minutes(1), true);
        var cache = Start(0);

        await cache.SetAsync("k", [1], For(100));

        Assert.NotNull(await cache.GetAsync("k"));
        Assert.Equal(4105, Assert.Single(_instances[0].GetFakeLogCollector().GetSnapshot()).Id.Id);
    }

    private static TimeSpan Minutes(int count) => TimeSpan.FromMinutes(count);

    private static DistributedCacheEntryOptions For(int minutes) =>
        new() { AbsoluteExpirationRelativeToNow = Minutes(minutes) };

    private IDistributedCache Start(int skew)
    {
        var services = new ServiceCollection().AddFakeLogging().AddSingleton(_store.NewClient());
        services.AddSingleton<TimeProvider>(new ShiftedTime(Minutes(skew))).AddKvDistributedCache();
        _instances.Add(services.BuildServiceProvider());
        return _instances[^1].GetRequiredService<IDistributedCache>();
    }
}
