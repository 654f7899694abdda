using KvCommands.Tests.Snapshots;

namespace KvCommands.Tests.Prefixes;

public sealed class LeftOutNodesTests
{
    [Fact]
    public async Task The_deletion_of_a_prefix_reports_a_node_that_was_left_out()
    {
        using var http = new HttpClient(new RingWithoutOneNode());
        using var client = new KvClient(new KvClientOptions().WithNodes("http://ring.invalid"), http);
        using var leftOut = new LeftOutNodes(client);

        Assert.Equal(2, await client.DeletePrefixAsync("p"));

        Assert.Equal(["c:1"], leftOut.Nodes);
        Assert.Matches("left out c:1 .* Keys may still exist", leftOut.DeletionWarning);
    }

    private sealed class RingWithoutOneNode : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
        {
            var page = FakeViews.Answer(200, new { deleted = 2 });
            page.Headers.Add("Kv-Left-Out", "c:1");
            return Task.FromResult(page);
        }
    }
}
