using System.Net.Sockets;

namespace Akka.Kv.Client.Tests.Scripted.Sharing;

/// <summary>A handler reads each body, as for a log or a signature, and .NET's own handler sends it.</summary>
public sealed class ReadingHandlerTests
{
    [Fact]
    public async Task A_write_that_is_cancelled_while_its_request_has_no_connection_is_never_sent()
    {
        using var node = new ScriptedNode(Reply.Created(1));
        using var sockets = new LateConnections();
        using var http = new HttpClient(sockets);
        var time = new FakeTimeProvider();
        using var kv = new KvClient(
            new KvClientOptions { TimeProvider = time, AutoBatch = true }.WithNodes(node.Url), http);
        using var cancel = new CancellationTokenSource();
        string[] keys = ["lone1", "lone2", "other1", "other2"];
        var puts = Array.ConvertAll(keys, key => kv.PutAsync(key, "v"));
        var cancelled = kv.PutAsync("cancelled", "v", cancellationToken: cancel.Token);
        time.Advance(TimeSpan.FromMilliseconds(10));
        await Eventually.Holds(() => sockets.Waiting == 3, "two lone requests and a shared one");

        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        sockets.Open.SetResult();

        await Task.WhenAll(puts).WaitAsync(Clients.Patience);
        Assert.Equal(
            keys.Select(key => $"PUT /v0/entity?id={key} HTTP/1.1"),
            node.Requests.Select(request => request.Line).Order());
    }

    private sealed class LateConnections : DelegatingHandler
    {
        private int _waiting;

        public LateConnections() => InnerHandler = new SocketsHttpHandler { ConnectCallback = ConnectAsync };

        public TaskCompletionSource Open { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Waiting => Volatile.Read(ref _waiting);

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Content is { } content)
                await content.ReadAsStringAsync(cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }

        private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken token)
        {
            Interlocked.Increment(ref _waiting);
            await Open.Task.WaitAsync(token);
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(context.DnsEndPoint, token);
            return new NetworkStream(socket, ownsSocket: true);
        }
    }
}
