using Akka.Kv.Aspire.Hosting;
using Akka.Kv.Client;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using KvTesting.Processes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace KvAspire.Tests;

public sealed class ModelTests
{
    private const string HttpEndpoint = "ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL";

    [Fact]
    public async Task The_client_finds_every_node_by_the_name_of_the_ring()
    {
        var builder = Builder();
        var ring = builder.AddAkkaKv("kv", nodes: 3).Resource;
        var text = await ring.ConnectionStringExpression.GetValueAsync(CancellationToken.None);
        var nodes = builder.Resources.OfType<NodeResource>().ToList();

        Assert.Equal(["kv-1", "kv-2", "kv-3"], nodes.Select(node => node.Name));
        Assert.Equal(3, nodes.DistinctBy(node => node.HttpPort).Count());
        Assert.Equal(nodes.Select(node => new Uri(node.Url)), OptionsOf("kv", text).Nodes);
    }

    [Fact]
    public void A_name_without_a_connection_string_is_refused() =>
        Assert.Contains("ConnectionStrings:kv", Assert.Throws<ArgumentException>(() => OptionsOf("kv", null)).Message);

    [Fact]
    public void Publishing_asks_for_a_connection_string_and_has_no_nodes()
    {
        var builder = Builder("--operation", "publish", "--publisher", "manifest");
        var ring = builder.AddAkkaKv("kv", nodes: 3).WithDataFolder("data").Resource;

        Assert.Equal("{kv-connection-string.value}", ring.ConnectionStringExpression.ValueExpression);
        Assert.True(Assert.Single(builder.Resources.OfType<ParameterResource>()).Secret);
        Assert.Empty(builder.Resources.OfType<NodeResource>());
    }

    [Theory]
    [InlineData("kv.http.host")]
    [InlineData("kv.node.bind-host")]
    [InlineData("kv.node.data")]
    public void A_setting_that_the_app_host_chooses_is_refused(string key) =>
        Assert.Throws<ArgumentException>(() => Builder().AddAkkaKv("kv").WithSetting(key, "0.0.0.0"));

    [Fact]
    public void Lasting_data_is_synced_and_a_setting_overrides_a_default()
    {
        var ring = Builder().AddAkkaKv("kv").WithDataFolder("data").WithSetting("kv.telemetry.trace-share", "0");
        var settings = NodeSettings.Of(ring.Resource, new("kv", 0, 1), [2], "http://collector/");

        Assert.False(settings.ContainsKey("kv.storage.durability"));
        Assert.Equal("0", settings["kv.telemetry.trace-share"]);
    }

    [Theory]
    [InlineData("https://localhost:1", "", "https://localhost:0")]
    [InlineData("http://localhost:1", "", "http://localhost:0")]
    [InlineData("https://localhost:1", "https://localhost:2", "https://localhost:2")]
    [InlineData("", "", "")]
    public void The_dashboard_gets_an_http_endpoint_only_where_it_would_lack_one(string grpc, string http, string then)
    {
        var builder = Builder($"--ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL={grpc}", $"--{HttpEndpoint}={http}");
        builder.AddAkkaKv("kv");

        Assert.Equal(then, builder.Configuration[HttpEndpoint]);
    }

    [Fact]
    public void A_folder_keeps_the_ports_and_the_number_of_its_members()
    {
        using var folder = new TestFolder();
        var first = Ports.OfMembers(folder.Path, 3);

        Assert.Equal(first, Ports.OfMembers(folder.Path, 3));
        var refusal = Assert.Throws<InvalidOperationException>(() => Ports.OfMembers(folder.Path, 2));
        Assert.Contains("a ring of 3 nodes", refusal.Message);
    }

    /// <summary>Reads Aspire's internal options, so that an upgrade which renames the key fails here.</summary>
    [Fact]
    public async Task The_app_host_waits_for_its_applications_to_end()
    {
        var builder = Builder("--DcpPublisher:CliPath=unused", "--DcpPublisher:DashboardPath=unused");
        builder.AddAkkaKv("kv");
        await using var services = builder.Services.BuildServiceProvider();
        var type = typeof(DistributedApplication).Assembly.GetType("Aspire.Hosting.Dcp.DcpOptions")!;
        var options = (IOptions<object>)services.GetRequiredService(typeof(IOptions<>).MakeGenericType(type));

        Assert.True((bool?)type.GetProperty("WaitForResourceCleanup")?.GetValue(options.Value));
    }

    private static IDistributedApplicationBuilder Builder(params string[] arguments) =>
        DistributedApplication.CreateBuilder(
            new DistributedApplicationOptions { Args = arguments, DisableDashboard = true });

    private static KvClientOptions OptionsOf(string name, string? connectionString)
    {
        using var configuration = new ConfigurationManager { [$"ConnectionStrings:{name}"] = connectionString };
        var services = new ServiceCollection().AddSingleton<IConfiguration>(configuration);
        services.AddKvClient(name);
        using var provider = services.BuildServiceProvider();
        return provider.GetRequiredService<IOptions<KvClientOptions>>().Value;
    }
}
