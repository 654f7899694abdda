using System.Collections.Concurrent;

namespace KvContract.Tests.Rows;

/// <summary>
/// What all rows share: a ring, another ring, and the drivers. Each ring has one node, since a client sees nothing of
/// a ring but its URLs, and those are proxies.
/// </summary>
[CollectionDefinition(nameof(Rings))]
public sealed class Rings : ICollectionFixture<Rings>, IAsyncLifetime
{
    private readonly ConcurrentDictionary<Driver, Lazy<DriverProcess>> _drivers = new();

    public RingFixture Own { get; } = new OneNode();

    public RingFixture Other { get; } = new OneNode();

    /// <summary>As in the header <c>Kv-Ring</c>.</summary>
    public string OwnName { get; private set; } = "";

    public async Task InitializeAsync()
    {
        await Task.WhenAll(Own.InitializeAsync(), Other.InitializeAsync());
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri(Own.Urls[0], "/health/ready"));
        OwnName = answer.Headers.GetValues("Kv-Ring").Single();
    }

    public Task DisposeAsync()
    {
        foreach (var driver in _drivers.Values.Where(driver => driver.IsValueCreated))
            driver.Value.Dispose();
        return Task.WhenAll(Own.DisposeAsync(), Other.DisposeAsync());
    }

    internal DriverProcess ProcessOf(Driver driver) =>
        _drivers.GetOrAdd(driver, _ => new(() => new DriverProcess(driver.Prepare))).Value;

    private sealed class OneNode() : RingFixture(
        new() { Nodes = 1, Copies = null, JoinsCluster = false, Settings = ["kv.watch.heartbeat=1s"] });
}
