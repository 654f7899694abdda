using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Akka.Kv.Client.Tests;

public sealed class RegistrationTests
{
    private readonly ServiceCollection _services = new();

    [Fact]
    public async Task The_last_registration_that_names_nodes_replaces_the_earlier_ones_and_a_later_one_adds_to_it()
    {
        using ScriptedNode production = new(Reply.Created(1)), test = new(Reply.Created(1));
        _services.AddKvClient($"{production.Url};ApiKey=secret;CertificateAuthorityFile=missing.pem");
        _services.AddKvClient(test.Url);
        _services.AddKvClient(options => options.MaxRequestsPerNode = 7);
        await using var provider = _services.BuildServiceProvider();

        for (var turn = 0; turn < 2; turn++)
            await Assert.Single(provider.GetServices<KvClient>()).PutAsync("k", "v");

        Assert.Equal(0, production.Connections);
        Assert.DoesNotContain("Authorization", test.Requests[0].Headers);
        Assert.Equal(7, provider.GetRequiredService<IOptions<KvClientOptions>>().Value.MaxRequestsPerNode);
    }

    [Fact]
    public async Task Keyed_clients_have_rings_and_options_of_their_own()
    {
        using ScriptedNode plain = new(Reply.Value("plain", 1)), orders = new(Reply.Value("orders", 1));
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([new("ConnectionStrings:Orders", $"Nodes={orders.Url};ApiKey=secret")]).Build();
        _services.AddKvClient(plain.Url);
        _services.AddKeyedKvClient("orders", plain.Url);
        _services.AddKeyedKvClient("orders", settings.GetSection("ConnectionStrings:Orders"));
        await using var provider = _services.BuildServiceProvider();

        Assert.Equal("plain", await provider.GetRequiredService<IKvClient>().GetTextAsync("k"));
        Assert.Equal("orders", await provider.GetRequiredKeyedService<IKvClient>("orders").GetTextAsync("k"));
        Assert.Equal("Bearer secret", orders.Requests[0].Headers["Authorization"]);
    }

    [Theory]
    [InlineData("Nodes=http://a,http://b;ApiKey='x;y=';Timeout=00:00:03")]
    [InlineData(" http://a, http://b ; apikey = \"x;y=\" ; TIMEOUT=0:0:3;\r\n")]
    public void A_connection_string_gives_the_options(string text)
    {
        var options = new KvClientOptions().WithConnectionString(text);

        Assert.Equal(["a", "b"], options.Nodes.Select(node => node.Host));
        Assert.Equal(("x;y=", 3), (options.ApiKey, options.Timeout.TotalSeconds));
    }

    [Theory]
    [InlineData("Nodes=http://a;Password=secret", "unknown key")]
    [InlineData("Nodes=http://a;secret", "not a list of Key=value")]
    [InlineData("http://a;secret", "not a list of Key=value")]
    [InlineData("http://a,ApiKey=secret", "invalid value for Nodes")]
    [InlineData("http://a;Timeout=1", "invalid value for Timeout")]
    [InlineData("http://a;MaxRequestsPerNode=0", "at least 1")]
    [InlineData("http://a;PreferReplicas=secret", "invalid value for PreferReplicas")]
    [InlineData("http://a;Zone=a,ApiKey=secret", "must be a zone's name")]
    [InlineData("ApiKey=secret", "No node is configured")]
    public void A_wrong_connection_string_is_explained_and_not_shown(string text, string message)
    {
        var error = Assert.Throws<ArgumentException>(() => new KvClient(text));

        Assert.Contains(message, error.Message);
        Assert.DoesNotContain("secret", error.ToString());
    }

    [Fact]
    public void A_connection_string_of_only_a_URL_may_end_with_a_semicolon() =>
        Assert.Equal([new Uri("http://a:8080")], new KvClientOptions().WithConnectionString("http://a:8080;").Nodes);

    [Fact]
    public void Routing_is_configured_by_a_section_or_a_connection_string()
    {
        var section = new ConfigurationBuilder()
            .AddInMemoryCollection([new("PreferReplicas", "true"), new("Zone", "eu-1a")]).Build();
        var bySection = new KvClientOptions().Read(section);
        var byText = new KvClientOptions().WithConnectionString("http://a;PreferReplicas=true;Zone=eu-1a");

        Assert.All([bySection, byText], read => Assert.Equal((true, "eu-1a"), (read.PreferReplicas, read.Zone)));
    }

    [Fact]
    public void AutoBatch_is_read_from_a_section()
    {
        var section = new ConfigurationBuilder().AddInMemoryCollection([new("AutoBatch", "true")]).Build();

        Assert.True(new KvClientOptions().Read(section).AutoBatch);
    }

    [Fact]
    public void A_null_URL_is_a_null_argument()
    {
        string url = null!;

        Assert.Throws<ArgumentNullException>("nodes", () => _services.AddKvClient(url));
        Assert.Throws<ArgumentNullException>(() => new KvClient(url));
        Assert.Throws<ArgumentNullException>(() => new KvClient((string[])null!));
        Assert.Throws<ArgumentNullException>(() => new KvClientOptions().WithConnectionString(url));
    }
}
