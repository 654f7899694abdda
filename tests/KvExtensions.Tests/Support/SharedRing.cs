namespace KvExtensions.Tests.Support;

/// <summary>The usual ring, secured, for the tests that kill no node. Each test takes a prefix of its own.</summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing : RingFixture, ICollectionFixture<SharedRing>
{
    private static int _prefixes;

    public SharedRing()
        : base(new() { IsSecure = true, JoinsCluster = false }) =>
        CacheOnlyKey = Cluster.Secure!.AddKey("cache", """write = ["cache/"]""");

    /// <summary>An API key that grants nothing but <c>cache/</c>.</summary>
    public string CacheOnlyKey { get; }

    public static string NewPrefix() => $"test{Interlocked.Increment(ref _prefixes)}/";
}
