using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Options;

namespace KvExtensions.Tests.Support;

/// <summary>One instance of a web application that uses all of the package. It counts a session's visits.</summary>
internal sealed class WebShop : IAsyncDisposable
{
    private readonly WebApplication _app;

    private WebShop(Cluster ring)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var client = new KvClientOptions();
        Configure(client);
        builder.Configuration.AddKv(client, "config/", options => options.OnError = Errors.Enqueue);
        builder.Services.Configure<Settings>(builder.Configuration.GetSection("Shop"));
        builder.Services.AddKvClient(Configure).AddHttpMessageHandler(Wire.NewHandler);
        builder.Services.AddKvDistributedCache().AddSession().AddHybridCache();
        builder.Services.AddDataProtection().SetApplicationName("shop").PersistKeysToKv();
        builder.Services.AddHealthChecks().AddKv();
        _app = builder.Build();
        _app.UseSession().Run(CountVisit);

        void Configure(KvClientOptions options) =>
            options.WithNodes(ring.Nodes.Select(node => node.Url.AbsoluteUri)).Timeout = Eventually.Patience;
    }

    public Interceptor Wire { get; } = new();

    public ConcurrentQueue<Exception> Errors { get; } = new();

    public Uri Url => new(_app.Urls.Single());

    public HybridCache Cache => _app.Services.GetRequiredService<HybridCache>();

    public string? Title => _app.Services.GetRequiredService<IOptionsMonitor<Settings>>().CurrentValue.Title;

    public static async Task<WebShop> Start(Cluster ring)
    {
        var shop = new WebShop(ring);
        await shop._app.StartAsync();
        return shop;
    }

    public async Task<HealthStatus> Health() =>
        (await _app.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Status;

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    /// <remarks>The body is chunked, so it ends only after the middleware has stored the session.</remarks>
    private static async Task CountVisit(HttpContext context)
    {
        await context.Session.LoadAsync();
        var visits = (context.Session.GetInt32("visits") ?? 0) + 1;
        context.Session.SetInt32("visits", visits);
        await context.Response.WriteAsync($"{visits}");
    }

    private sealed class Settings
    {
        public string? Title { get; set; }
    }
}
