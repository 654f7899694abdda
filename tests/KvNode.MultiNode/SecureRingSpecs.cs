using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor.Dsl;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;
using KvNode.Access;
using KvNode.Clustering;
using KvNode.Remoting;
using KvNode.Remoting.Sockets;
using KvNode.Remoting.Tls;
using KvTesting.Platform;
using KvTesting.Secure;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using Cluster = Akka.Cluster.Cluster;

namespace KvNode.MultiNode;

/// <summary>Three nodes under <c>--secure</c>, each with its own folder.</summary>
public sealed class SecureRingSpecs : IAsyncLifetime
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);
    private static readonly int[] All = [0, 1, 2];

    private readonly TestFolder _data = new();
    private readonly FakeLogCollector _log = new();
    private readonly TestSecureFolder[] _folders;
    private readonly TestNode[] _nodes;

    public SecureRingSpecs()
    {
        var authority = new TestAuthority();
        _folders = [.. All.Select(_ => new TestSecureFolder(authority))];
        _nodes = [.. All.Select(i => new TestNode(Path.Combine(_data.Path, $"{i}"), TimeSpan.Zero, relay: null)
        {
            Loggers = new LoggerFactory([new FakeLoggerProvider(_log), NodeErrors.Provider]),
        })];
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(node => node.DisposeAsync().AsTask()));
        Array.ForEach(_folders, folder => folder.Dispose());
        _data.Dispose();
    }

    [Fact]
    public async Task Strangers_are_refused_on_both_ports_and_a_node_with_a_certificate_joins()
    {
        NodeErrors.Expect(2107, 2161);
        await _nodes[0].Start([], Secure(0));
        await _nodes[1].Start([], [.. Secure(1), $"kv.ring.join=\"localhost:{_nodes[0].ListenPort}\""]);
        using var stranger = new TestSecureFolder();

        foreach (var port in new[] { _nodes[0].ListenPort, (await ClusterOf(0, members: 2)).SelfAddress.Port!.Value })
        {
            Assert.True(await Answers(port, usesTls: true, _folders[2]));
            Assert.False(await Answers(port, usesTls: true, stranger));
            Assert.False(await Answers(port, usesTls: true, folder: null));
            Assert.False(await Answers(port, usesTls: false, folder: null));
        }
    }

    [Theory]
    [InlineData(TlsKeys.EnableSsl, "on")]
    [InlineData(TlsKeys.SuppressValidation, "on")]
    [InlineData(TlsKeys.ValidateHost, "off")]
    [InlineData(TlsKeys.TransportClass, "\"Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote\"")]
    [InlineData("akka.remote.enabled-transports", "[akka.remote.dot-netty.tcp, akka.remote.other]")]
    [InlineData(PeerNames.Key, "other.test")]
    public async Task A_key_that_conflicts_with_secure_fails_the_start(string key, string value) =>
        Assert.StartsWith(key, (await Assert.ThrowsAsync<ConfigurationException>(
            () => Start(0, [.. Secure(0), $"{key}={value}"]))).Message);

    [Fact, Needs(Need.Time)]
    public async Task Certificates_and_authorities_rotate_under_load_without_a_failed_request()
    {
        NodeErrors.Expect(2107, 2161);
        await Task.WhenAll(All.Select(i => Start(i, Secure(i))));
        await Task.WhenAll(All.Select(i => ClusterOf(i, members: 3)));
        var cluster = await ClusterOf(0, members: 3);
        var old = _folders[0].Authority;
        var next = new TestAuthority();
        using var done = new CancellationTokenSource();
        var loads = All.Select(i => Load(i, done.Token)).ToList();

        await Change(folder => folder.Use(old.Issue(["localhost"], DateTimeOffset.UtcNow, TimeSpan.FromDays(90))));
        await Change(folder => folder.Trust(old, next));
        await Change(folder => folder.Use(next.Issue(["localhost"], DateTimeOffset.UtcNow, TimeSpan.FromDays(90))));
        _log.Clear();
        var renewals = Renewals();
        await Change(folder => folder.Trust(next));
        // Three nodes have six connections between their remote ports, and both ends log.
        await Eventually.Holds(() => Task.FromResult(renewals.Count), ends => ends >= 12, "all renewals", Limit);
        await done.CancelAsync();

        Assert.All(await Task.WhenAll(loads), writes => Assert.True(writes > 0));
        Assert.Equal(0, Logged(2103, 2105, 2107, 2161, 2164, 2604));
        Assert.Same(cluster, await ClusterOf(0, members: 3));
        using var outdated = new TestSecureFolder(old);
        Assert.False(await Answers(_nodes[0].ListenPort, usesTls: true, outdated));
        await _nodes[1].Stop();
        await Start(1, Secure(1));
        using var client = Client(1);
        await WriteToAll(client, "restarted");
    }

    [Fact, Needs(Need.Time)]
    public async Task A_ring_adopts_HTTPS_and_keys_node_by_node_and_TLS_between_nodes_by_a_full_stop()
    {
        NodeErrors.Expect(2161);
        const string NoPeerTls = "kv.access.peer-tls=off", NoCluster = "kv.cluster.enabled=off";
        await Task.WhenAll(All.Select(i => Start(i, [NoCluster])));
        foreach (var i in All)
        {
            await _nodes[i].Stop();
            await Start(i, [.. Secure(i), NoCluster, NoPeerTls, "kv.access.plain=on", "kv.access.enforce=off"]);
            using var keyless = new HttpClient { BaseAddress = _nodes[i].Url };
            await WriteToAll(keyless, $"plain{i}");
        }

        foreach (var i in All)
        {
            await _nodes[i].Stop();
            await Start(i, [.. Secure(i), NoCluster, NoPeerTls]);
            using var client = Client(i);
            await WriteToAll(client, $"https{i}");
            Assert.Equal(HttpStatusCode.Forbidden, (await _nodes[i].Client.Get("plain0")).Status);
        }

        Assert.True(await Answers(_nodes[0].ListenPort, usesTls: false, folder: null));
        await Task.WhenAll(_nodes.Select(node => node.Stop()));
        await Task.WhenAll(All.Select(i => Start(i, [.. Secure(i), NoCluster])));

        Assert.False(await Answers(_nodes[0].ListenPort, usesTls: false, folder: null));
        using var reader = Client(0);
        await WriteToAll(reader, "secured");
        foreach (var key in All.SelectMany(i => new[] { $"plain{i}", $"https{i}" }))
            Assert.Equal(key, await reader.GetStringAsync(UrlOf(key)));
    }

    private static Uri UrlOf(string key) => new($"/v0/entity?id={key}&ack=3&from=3&timeout=10000", UriKind.Relative);

    private static async Task<HttpStatusCode> Put(HttpClient client, string key)
    {
        using var value = new StringContent(key);
        using var response = await client.PutAsync(UrlOf(key), value);
        return response.StatusCode;
    }

    private static Task<HttpStatusCode> WriteToAll(HttpClient client, string key) =>
        Eventually.Holds(() => Put(client, key), status => status == HttpStatusCode.Created, $"writing {key}", Limit);

    private string[] Secure(int i) =>
    [
        $"kv.access.folder={ConfigLayers.Quote(_folders[i].Path)}", "kv.access.reload-interval=10ms",
        "kv.http.https-port=0", "kv.log.level=info", "kv.cluster.enabled=on", "kv.cluster.start-delay=0s",
        "kv.cluster.look-interval=300ms", "kv.cluster.sharding=off",
    ];

    private Task Start(int i, string[] settings) => _nodes[i].Start(_nodes.Select(node => node.Address), settings);

    private int Logged(params int[] events) => _log.GetSnapshot().Count(line => events.Contains(line.Id.Id));

    private ConcurrentQueue<Info> Renewals()
    {
        var lines = new ConcurrentQueue<Info>();
        foreach (var system in _nodes.Select(node => node.Host.System))
        {
            var listener = system.ActorOf(actor => actor.Receive<Info>((line, _) =>
            {
                if (line.Message is LogMessage { Format: RemotingEvents.SessionRenewed })
                    lines.Enqueue(line);
            }));
            system.EventStream.Subscribe(listener, typeof(Info));
        }

        return lines;
    }

    private HttpClient Client(int i)
    {
        var client = _folders[i].Client(_folders[i].AdminKey);
        client.BaseAddress = new Uri(_nodes[i].Host.Urls[0]);
        return client;
    }

    private async Task<int> Load(int i, CancellationToken done)
    {
        using var client = Client(i);
        var writes = 0;
        while (!done.IsCancellationRequested)
        {
            var key = $"{i}-{writes++}";
            Assert.Equal(HttpStatusCode.Created, await Put(client, key));
            Assert.Equal(key, await client.GetStringAsync(UrlOf(key), CancellationToken.None));
        }

        return writes;
    }

    private async Task Change(Action<TestSecureFolder> change)
    {
        foreach (var i in All)
        {
            var access = NodeAccess.Of(_nodes[i].Host.System)!;
            var before = access.Credentials;
            change(_folders[i]);
            await Eventually.Holds(() => Task.FromResult(access.Credentials), now => now != before, "a reload", Limit);
        }
    }

    private async Task<Cluster> ClusterOf(int i, int members) => (await Eventually.Holds(
        () => _nodes[i].Host.System.ActorSelection($"/user/{ClusterJoiner.Name}")
            .Ask<ClusterView>(new ClusterView.Get(), Limit),
        view => view.Cluster?.State.Members.Count(member => member.Status == MemberStatus.Up) == members,
        $"a cluster of {members}", Limit)).Cluster!;

    /// <summary>Asks for the node's name, which is the least that a port tells.</summary>
    private async Task<bool> Answers(int port, bool usesTls, TestSecureFolder? folder)
    {
        using var patience = new CancellationTokenSource(Limit);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port, patience.Token);
        await using Stream stream = usesTls ? new SslStream(client.GetStream()) : client.GetStream();
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "localhost",
            CertificateChainPolicy = TestSecureFolder.Trusting(_folders[0].CaFile),
            // On Windows, .NET 10 gives a client without a certificate that of an earlier one with the same options.
            AllowTlsResume = folder is null,
            ClientCertificateContext = folder is null ? null : SslStreamCertificateContext.Create(
                X509Certificate2.CreateFromPemFile(folder.FileOf("node.pem"), folder.FileOf("node.key")).ForTls(),
                [], offline: true),
        };
        try
        {
            if (stream is SslStream encrypted)
                await encrypted.AuthenticateAsClientAsync(options, patience.Token);
            var question = Handshake.WithTarget(Handshake.From(new Address("ssl.tcp", "kv", "127.0.0.1", 1)), "?");
            await Handshake.WriteAsync(stream, question, patience.Token);
            return Handshake.Parse(await Handshake.ReadAsync(stream, patience.Token)) is not null;
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            return false;
        }
    }
}
