using System.Net;
using System.Text;

namespace KvExtensions.Tests;

public sealed class EarlyExpiryTests
{
    [Fact]
    public async Task A_set_without_a_write_window_does_not_wait_for_an_entry_that_a_jump_of_the_clocks_has_expired()
    {
        using var node = new NodeAfterJump();
        using var http = new HttpClient(node);
        using var client = new KvClient(new KvClientOptions().WithNodes("http://ring.invalid"), http);
        using var app = new HeldCache();
        app.Store.KnowsTimely = false;
        app.Store.JudgeOfAbsence = client;

        await app.Write("new");

        Assert.Equal("new", await app.Read());
        Assert.Equal(1, node.Refusals);
    }

    private sealed class NodeAfterJump : HttpMessageHandler
    {
        private const string Problem =
            """{"type":"urn:akka-kv:problem:expired-early","status":503,"outcome":"not-applied"}""";

        public int Refusals { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Method != HttpMethod.Put)
                return Task.FromResult(new HttpResponseMessage(HttpStatusCode.NotFound));
            Refusals++;
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.ServiceUnavailable)
            {
                Content = new StringContent(Problem, Encoding.UTF8, "application/problem+json"),
            });
        }
    }
}
