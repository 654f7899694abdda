using System.Net;
using System.Net.Sockets;
using KvTesting.Secure;

namespace KvNode.MultiNode;

/// <summary>Nodes with TLS between them.</summary>
public sealed class TlsSpecs : IAsyncLifetime
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);

    private readonly TestFolder _folder = new();
    private readonly TestNode[] _nodes;

    public TlsSpecs() => _nodes = [.. "ab".Select(name =>
        new TestNode(Path.Combine(_folder.Path, name.ToString()), TimeSpan.Zero, relay: null))];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var node in _nodes)
            await node.DisposeAsync();
        _folder.Dispose();
    }

    [Theory, Needs(Need.Time)]
    [InlineData("closes it", false)]
    [InlineData("resets it", true)]
    public async Task A_node_survives_a_peer_that_breaks_the_handshake_and_works_with_the_next_one_there(
        string what, bool resets)
    {
        var port = int.Parse(_nodes[1].Address.Split(':')[1]);
        using (var listener = new TcpListener(IPAddress.Loopback, port))
        {
            listener.Start();
            var started = Start(_nodes[0], "shared");
            for (var i = 0; i < 5; i++)
            {
                using var caller = await listener.AcceptTcpClientAsync().WaitAsync(Limit);
                caller.LingerState = new LingerOption(resets, 0);
            }

            await started;
        }

        Assert.False(_nodes[0].Host.WhenEnded.IsCompleted, what);
        await Start(_nodes[1], "shared");
        await BothWrite();
    }

    [Fact]
    public async Task A_node_survives_a_peer_with_a_wrong_certificate_and_works_with_it_when_that_is_right()
    {
        NodeErrors.Expect(2107, 2161);
        await Task.WhenAll(Start(_nodes[0], "shared"), Start(_nodes[1], "other"));
        var refused = await _nodes[0].Client.Put("k", "v", "ack=2&from=2&timeout=1000");
        Assert.Equal(504, (int?)refused.Status);

        await _nodes[1].Stop();
        Assert.False(_nodes[0].Host.WhenEnded.IsCompleted);
        await Start(_nodes[1], "shared");

        await BothWrite();
    }

    [Fact]
    public async Task A_node_joins_through_a_name_that_the_member_does_not_announce()
    {
        await Start(_nodes[0], "shared", join: "");

        await Start(_nodes[1], "shared", join: $"localhost:{_nodes[0].ListenPort}");

        await _nodes.Agree("a ring of two", ring => ring.Nodes.Length == 2);
    }

    /// <param name="join">Null = both nodes found the ring.</param>
    private Task Start(TestNode node, string certificate, string? join = null)
    {
        var path = Path.Combine(_folder.Path, certificate);
        lock (_folder)
        {
            if (!File.Exists(path))
                TestCertificate.Write(path);
        }

        return node.Start(
            join is null ? _nodes.Select(member => member.Address) : [],
            $"kv.ring.join=\"{join}\"",
            "akka.remote.dot-netty.tcp.enable-ssl=on",
            $"akka.remote.dot-netty.tcp.ssl.certificate.path={ConfigLayers.Quote(path)}",
            $"akka.remote.dot-netty.tcp.ssl.certificate.password={TestCertificate.Password}");
    }

    private async Task BothWrite()
    {
        foreach (var node in _nodes)
        {
            await Eventually.Holds(
                () => node.Client.Put("k", "v", "ack=2&from=2&timeout=2000"), answer => answer.IsSuccess,
                $"a write to both through {node.Address}", Limit);
        }
    }
}
