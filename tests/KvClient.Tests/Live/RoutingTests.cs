namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class RoutingTests(SharedRing ring)
{
    [Theory]
    [InlineData("greeting")]
    [InlineData("a b+c/%2F")]
    [InlineData("ключ, который длиннее тридцати двух байтов 🔑")]
    public async Task A_client_that_prefers_replicas_asks_exactly_those_that_the_ring_names(string key)
    {
        var replicas = (await ring.Cluster.ReplicasOf(key)).Select(node => node.Url.Port).Order();
        var options = ring.Options();
        options.PreferReplicas = true;
        using var handler = new LastPort();
        using var http = new HttpClient(handler);
        using var kv = new KvClient(options, http);

        await Eventually.Holds(Asked, string.Join(' ', replicas).Equals, "reads of only the replicas", options.Timeout);

        async Task<string> Asked()
        {
            var ports = new SortedSet<int>();
            for (var turn = 0; turn < 2 * ring.Urls.Count; turn++)
            {
                await kv.GetAsync(key);
                ports.Add(handler.Port);
            }

            return string.Join(' ', ports);
        }
    }

    private sealed class LastPort() : DelegatingHandler(new SocketsHttpHandler())
    {
        public int Port { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.RequestUri is { AbsolutePath: "/v0/entity", Port: var port })
                Port = port;
            return base.SendAsync(request, cancellationToken);
        }
    }
}
