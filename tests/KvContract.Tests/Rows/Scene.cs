namespace KvContract.Tests.Rows;

/// <summary>The keys, clients and proxies of one row, which no other row touches.</summary>
internal sealed class Scene(Rings rings, Driver driver, JsonObject? options)
{
    private const int ShownRequests = 12;

    private static readonly string DeadUrl = $"http://127.0.0.1:{FreePorts.Next()}";
    private static int _count;

    private readonly List<Client> _clients = [];
    private readonly List<DriverProcess> _ownDrivers = [];

    /// <summary>Only letters and digits, so that it looks the same in a URL and in JSON.</summary>
    public string Prefix { get; } = $"row{Interlocked.Increment(ref _count)}x";

    public Rings Rings => rings;

    /// <inheritdoc cref="Row.HasCompany"/>
    public bool HasCompany { get; init; }

    /// <summary>Reaches the ring without a proxy.</summary>
    public KvClient Store => rings.Own.Client;

    /// <summary>For a fault that consists of time, such as an outage.</summary>
    public static Task LetPass(TimeSpan time)
    {
        var clock = Stopwatch.StartNew();
        return Eventually.Holds(
            () => Task.FromResult(clock.Elapsed), elapsed => elapsed >= time, "the end of a pause",
            time + Eventually.Patience, everyMs: 100);
    }

    /// <summary>A process of the driver that no other row uses.</summary>
    public DriverProcess StartOwnDriver()
    {
        _ownDrivers.Add(rings.ProcessOf(driver).StartAnother());
        return _ownDrivers[^1];
    }

    public Task<Client> OpenIn(DriverProcess process) => Open(process, traffic => [ProxyTo(rings.Own, traffic)]);

    /// <param name="urls">How many proxies lead to the ring.</param>
    /// <param name="other">Null for the driver that is being tested.</param>
    public Task<Client> Open(int urls = 1, Driver? other = null) =>
        Open(other ?? driver, traffic => [.. Enumerable.Range(0, urls).Select(_ => ProxyTo(rings.Own, traffic))]);

    /// <summary>Its one proxy keeps its port while it is stopped.</summary>
    public Task<Client> OpenAtFixedPort() => Open(driver, traffic => [ProxyTo(rings.Own, traffic, FreePorts.Next())]);

    public Task<Client> OpenOnBothRings() =>
        Open(driver, traffic => [ProxyTo(rings.Own, traffic), ProxyTo(rings.Other, traffic)]);

    /// <summary>Its first URL refuses connections.</summary>
    public Task<Client> OpenWithDeadUrl(bool hasLiveUrl) =>
        Open(driver, traffic => hasLiveUrl ? [ProxyTo(rings.Own, traffic)] : [], DeadUrl);

    /// <summary>The last requests of each client.</summary>
    public string Describe() => string.Concat(
        from client in _clients
        from exchange in client.Traffic.All.TakeLast(ShownRequests)
        select $"    {client.Name} -> {exchange}\n");

    /// <summary>The clients come first, or they could retry at a port that a later row has got.</summary>
    public async Task Close()
    {
        try
        {
            await Task.WhenAll(_clients.Select(client => client.Do(new { op = "close" })));
        }
        finally
        {
            foreach (var proxy in _clients.SelectMany(client => client.Proxies))
                proxy.Dispose();
            foreach (var process in _ownDrivers)
                process.Dispose();
        }
    }

    private static FaultProxy ProxyTo(RingFixture ring, Traffic traffic, int port = 0) =>
        new(traffic, ring.Urls[0], port);

    private Task<Client> Open(Driver of, Func<Traffic, FaultProxy[]> proxies, params string[] firstUrls) =>
        Open(rings.ProcessOf(of), proxies, firstUrls);

    private async Task<Client> Open(DriverProcess of, Func<Traffic, FaultProxy[]> proxies, params string[] firstUrls)
    {
        var traffic = new Traffic();
        var client = new Client(of, $"{Prefix}-{_clients.Count}", traffic, proxies(traffic))
        {
            HasCompany = HasCompany,
        };
        _clients.Add(client);
        var urls = firstUrls.Concat(client.Proxies.Select(proxy => proxy.Url));
        await client.Do(new { op = "open", urls }, Contract.Current.Client, options);
        return client;
    }
}
