using KvTesting.Secure;

namespace KvExtensions.Tests.Support;

/// <summary>A secured ring of one node, for the tests that kill none. Each test takes a prefix of its own.</summary>
[CollectionDefinition(nameof(SharedNode))]
public sealed class SharedNode : IAsyncLifetime, ICollectionFixture<SharedNode>
{
    private static int _prefixes;

    private readonly TestSecureFolder _secure = new();
    private readonly int _httpsPort = FreePorts.Next();
    private Cluster? _cluster;

    public SharedNode()
    {
        CacheOnlyKey = _secure.AddKey("cache", """write = ["cache/"]""");
        Client = new(Options());
    }

    public KvClient Client { get; }

    /// <summary>An API key that grants nothing but <c>cache/</c>.</summary>
    public string CacheOnlyKey { get; }

    public static string NewPrefix() => $"test{Interlocked.Increment(ref _prefixes)}/";

    public void Configure(KvClientOptions options)
    {
        options.WithNodes($"https://localhost:{_httpsPort}");
        (options.ApiKey, options.CertificateAuthorityFile) = (_secure.AdminKey, _secure.CaFile);
        options.Timeout = options.AttemptTimeout = Eventually.Patience;
    }

    public KvClientOptions Options()
    {
        var options = new KvClientOptions();
        Configure(options);
        return options;
    }

    public async Task InitializeAsync() =>
        _cluster = await Cluster.Start(1, "--secure", _secure.Path, "--https-port", $"{_httpsPort}");

    public Task DisposeAsync()
    {
        Client.Dispose();
        _cluster?.Dispose();
        _secure.Dispose();
        return Task.CompletedTask;
    }
}
