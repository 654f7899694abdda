using Akka.Kv.Client;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace KvAspire.Tests;

public sealed class ReferenceTests : IDisposable
{
    private readonly ConfigurationManager _configuration = new();

    private readonly IDistributedApplicationBuilder _builder =
        DistributedApplication.CreateBuilder(new DistributedApplicationOptions { Args = [], DisableDashboard = true });

    public void Dispose() => _configuration.Dispose();

    [Theory]
    [InlineData("orders-kv")]
    [InlineData("orders.-_kv")]
    [InlineData("1st")]
    [InlineData("bücher-")]
    public async Task The_client_finds_the_other_spelling_that_aspire_gives_a_name(string name)
    {
        var application = _builder.AddExecutable("web", "web", ".").WithReference(_builder.AddAkkaKv("kv"), name);
        var variables = (await Resolve(application.Resource)).EnvironmentVariables;
        var (variable, url) = Assert.Single(
            variables, pair => pair.Key != $"ConnectionStrings__{name}" && pair.Value != "true");
        _configuration[variable.Replace("__", ":", StringComparison.Ordinal)] = url;
        var services = new ServiceCollection().AddSingleton<IConfiguration>(_configuration);
        services.AddKvClient(name);
        await using var provider = services.BuildServiceProvider();

        Assert.Equal([new Uri(url)], provider.GetRequiredService<IOptions<KvClientOptions>>().Value.Nodes);
        Assert.Equal([new Uri(url)], Read(name).Nodes);
    }

    [Theory]
    [InlineData("kv")]
    [InlineData("orders-kv")]
    [InlineData("1st")]
    public async Task The_client_of_an_application_follows_a_new_ring(string name)
    {
        var application = _builder.AddExecutable("web", "web", ".").WithReference(_builder.AddAkkaKv("kv"), name);
        foreach (var (variable, value) in (await Resolve(application.Resource)).EnvironmentVariables)
            _configuration[variable.Replace("__", ":", StringComparison.Ordinal)] = value;

        Assert.True(Read(name).FollowNewRing);
    }

    [Theory]
    [InlineData("http://exact", "exact")]
    [InlineData("", "other")]
    public void The_exact_name_wins_unless_it_is_empty(string exact, string host)
    {
        _configuration["ConnectionStrings:orders-kv"] = exact;
        _configuration["ConnectionStrings:orders_kv"] = "http://other";

        Assert.Equal(host, Assert.Single(Read("orders-kv").Nodes).Host);
    }

    [Fact]
    public void A_missing_connection_string_is_refused_with_both_spellings() =>
        Assert.Matches(":orders-kv .*:orders_kv", Assert.Throws<ArgumentException>(() => Read("orders-kv")).Message);

    [Fact]
    public async Task A_container_is_refused_the_loopback_address()
    {
        var container = _builder.AddContainer("web", "web").WithReference(_builder.AddAkkaKv("kv"));

        var resolved = await Resolve(container.Resource);

        Assert.DoesNotContain(resolved.EnvironmentVariables, pair => pair.Value.Contains("127.0.0.1"));
        Assert.Contains("A container cannot reach the ring 'kv'", resolved.Exception?.Message);
    }

    private KvClientOptions Read(string name) => new KvClientOptions().ReadConnectionString(_configuration, name);

    private Task<IExecutionConfigurationResult> Resolve(IResource resource) => ExecutionConfigurationBuilder
        .Create(resource).WithEnvironmentVariablesConfig().BuildAsync(_builder.ExecutionContext, NullLogger.Instance);
}
