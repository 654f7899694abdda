using Microsoft.Extensions.Caching.Distributed;

namespace Released.Peers;

/// <summary>A user of the cache and of leases. It compiles against the released packages, and today's.</summary>
internal sealed class Peer : IDisposable
{
    private readonly ShiftedClock _clock = new();
    private readonly ServiceProvider _services;
    private KvLease? _lease;

    /// <param name="arguments">The cache's prefix, the API key, the authority's file, and the nodes' URLs.</param>
    public Peer(string[] arguments)
    {
        var services = new ServiceCollection().AddSingleton<TimeProvider>(_clock);
        services.AddKvClient(options =>
        {
            options.WithNodes(arguments.Skip(3));
            (options.ApiKey, options.CertificateAuthorityFile) = (arguments[1], arguments[2]);
            (options.Timeout, options.AttemptTimeout) = (TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(30));
        });
        _services = services.AddKvDistributedCache(arguments[0]).BuildServiceProvider();
    }

    private IDistributedCache Cache => _services.GetRequiredService<IDistributedCache>();

    /// <summary>A command and its answer are one line each. Times are in minutes.</summary>
    public Task<string> Ask(string command) => command.Split(' ') switch
    {
        ["get", var key] => Get(key),
        ["set", var key, var value] => Set(key, value, new()),
        ["set", var key, var value, "sliding", var time] => Set(key, value, new() { SlidingExpiration = Span(time) }),
        ["set", var key, var value, "for", var time] =>
            Set(key, value, new() { AbsoluteExpirationRelativeToNow = Span(time) }),
        ["refresh", var key] => Done(Cache.RefreshAsync(key)),
        ["remove", var key] => Done(Cache.RemoveAsync(key)),
        ["advance", var time] => Advance(Span(time)),
        ["acquire", var key] => Acquire(key),
        ["release"] => Release(),
        _ => throw new ArgumentException($"'{command}' is no command", nameof(command)),
    };

    public void Dispose() => _services.Dispose();

    private static TimeSpan Span(string minutes) => TimeSpan.FromMinutes(double.Parse(minutes));

    private static async Task<string> Done(Task call)
    {
        await call;
        return "done";
    }

    private async Task<string> Get(string key) => await Cache.GetStringAsync(key) ?? "miss";

    private Task<string> Set(string key, string value, DistributedCacheEntryOptions options) =>
        Done(Cache.SetStringAsync(key, value, options));

    private Task<string> Advance(TimeSpan time)
    {
        _clock.Shift += time;
        return Done(Task.CompletedTask);
    }

    private async Task<string> Acquire(string key)
    {
        _lease = await _services.GetRequiredService<KvClient>().AcquireLeaseAsync(key);
        return $"{_lease.FencingToken}";
    }

    private async Task<string> Release()
    {
        var lease = _lease ?? throw new InvalidOperationException("No lease was acquired");
        var wasHeld = lease.IsHeld;
        await lease.ReleaseAsync();
        return wasHeld ? "released" : "lost";
    }

    private sealed class ShiftedClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;

        /// <summary>Otherwise the packages of ffebee5 take the shift for a wrong clock, and undo it.</summary>
        public override long GetTimestamp() => base.GetTimestamp() + (long)(Shift.TotalSeconds * TimestampFrequency);
    }
}
