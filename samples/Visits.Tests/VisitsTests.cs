using Akka.Kv.Client;
using Akka.Kv.Testing;
using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace Visits.Tests;

public sealed class VisitsTests
{
    [Fact]
    public async Task Visitors_are_greeted_as_configured_and_counted_alone_and_together()
    {
        await using var node = await KvTestNode.StartAsync();
        await node.Client.PutAsync("visits/config/Greeting", "Welcome");
        await using var app = new WebApplicationFactory<Program>()
            .WithWebHostBuilder(host => host.UseSetting("ConnectionStrings:kv", node.ConnectionString));
        using var ann = app.CreateClient();
        using var bob = app.CreateClient();

        Assert.Equal("Welcome! Your visits: 1. All visits: 1.\n", await ann.GetStringAsync("/"));
        Assert.Equal("Welcome! Your visits: 2. All visits: 2.\n", await ann.GetStringAsync("/"));
        Assert.Equal("Welcome! Your visits: 1. All visits: 3.\n", await bob.GetStringAsync("/"));
        Assert.Equal("3", await node.Client.GetTextAsync("visits/total"));
        Assert.Equal("Healthy", await bob.GetStringAsync("/health"));
    }
}
