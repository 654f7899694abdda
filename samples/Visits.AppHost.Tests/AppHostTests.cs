using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Visits.AppHost.Tests;

public sealed class AppHostTests : IDisposable
{
    private readonly CancellationTokenSource _limit = new(TimeSpan.FromMinutes(2));
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("visits-");

    public void Dispose()
    {
        _limit.Dispose();
        _data.Delete(recursive: true);
    }

    [Fact]
    public async Task Visits_are_counted_while_one_node_after_another_is_stopped()
    {
        await using var app = await StartAsync();
        Assert.EndsWith("All visits: 1.\n", await VisitAsync(app));

        await CommandAsync(app, "kv-1", KnownResourceCommands.StopCommand);
        var urls = (await app.GetConnectionStringAsync("kv", _limit.Token))!.Split(',');
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(urls[0]));
        Assert.EndsWith("All visits: 2.\n", await VisitAsync(app));

        await CommandAsync(app, "kv-1", KnownResourceCommands.StartCommand);
        await app.ResourceNotifications.WaitForResourceHealthyAsync("kv-1", _limit.Token);
        await CommandAsync(app, "kv-2", KnownResourceCommands.StopCommand);
        Assert.EndsWith("All visits: 3.\n", await VisitAsync(app));

        await CommandAsync(app, "kv-1", KnownResourceCommands.StopCommand);
        var ring = await app.ResourceNotifications
            .WaitForResourceAsync("kv", change => change.Snapshot.State?.Text == "No quorum", _limit.Token);
        Assert.Equal($"{urls[2]}/", Assert.Single(ring.Snapshot.Urls).Url);
    }

    [Fact]
    public async Task A_restarted_node_or_ring_answers_once_it_is_healthy_and_has_kept_the_count()
    {
        await using var app = await StartAsync();
        var urls = (await app.GetConnectionStringAsync("kv", _limit.Token))!.Split(',');
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        await VisitAsync(app);
        await app.ResourceNotifications.WaitForResourceHealthyAsync("kv-1", _limit.Token);

        foreach (var resource in new[] { "kv-1", "kv" })
        {
            await CommandAsync(app, resource, KnownResourceCommands.RestartCommand);
            await app.ResourceNotifications.WaitForResourceHealthyAsync(resource, _limit.Token);
            Assert.Equal("1", await http.GetStringAsync($"{urls[0]}/v0/entity?id=visits/total", _limit.Token));
        }

        // The node has started three times.
        await LogOf(app, "kv-1").Where(line => line.Content.Contains("Ready at")).ElementAtAsync(2, _limit.Token);
    }

    [Fact]
    public async Task A_data_folder_keeps_the_count_for_the_next_run()
    {
        for (var run = 1; run <= 2; run++)
        {
            await using var app = await StartAsync($"--Data={_data.FullName}");
            Assert.EndsWith($"All visits: {run}.\n", await VisitAsync(app));
            await app.StopAsync(_limit.Token);
        }
    }

    [Fact]
    public async Task Traces_and_metrics_arrive_with_the_api_key_and_an_ordinary_log_line_is_no_error()
    {
        await using var collector = new Collector();
        await using var app = await StartAsync(
            $"--ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL={await collector.StartAsync()}");
        await VisitAsync(app);

        Assert.Equal(ApiKeyOf(app), await collector.ReceiveAsync("traces", "akka-kv", _limit.Token));
        Assert.Equal(ApiKeyOf(app), await collector.ReceiveAsync("metrics", "kv.ready", _limit.Token));
        var ready = await LogOf(app, "kv-1").FirstAsync(line => line.Content.Contains("Ready at"), _limit.Token);
        Assert.False(ready.IsErrorMessage);
    }

    private static string ApiKeyOf(DistributedApplication app) =>
        Assert.IsType<string>(app.Services.GetRequiredService<IConfiguration>()["AppHost:OtlpApiKey"]);

    private static IAsyncEnumerable<LogLine> LogOf(DistributedApplication app, string node) =>
        app.Services.GetRequiredService<ResourceLoggerService>().WatchAsync(node).SelectMany(lines => lines);

    private async Task<DistributedApplication> StartAsync(params string[] arguments)
    {
        var builder = await DistributedApplicationTestingBuilder
            .CreateAsync<Projects.Visits_AppHost>(arguments, _limit.Token);
        // Aspire makes up a key only for a dashboard, and tests run without one.
        builder.Configuration["AppHost:OtlpApiKey"] = "key-of-the-test";
        var app = await builder.BuildAsync(_limit.Token);
        try
        {
            await app.StartAsync(_limit.Token);
            await app.ResourceNotifications.WaitForResourceHealthyAsync("visits", _limit.Token);
            return app;
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    private async Task<string> VisitAsync(DistributedApplication app)
    {
        using var browser = app.CreateHttpClient("visits", "http");
        return await browser.GetStringAsync("/", _limit.Token);
    }

    private async Task CommandAsync(DistributedApplication app, string resource, string command)
    {
        var result = await app.ResourceCommands.ExecuteCommandAsync(resource, command, _limit.Token);
        Assert.True(result.Success, result.Message);
    }
}
