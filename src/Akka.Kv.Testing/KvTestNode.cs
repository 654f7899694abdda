using Akka.Kv.Client;

namespace Akka.Kv.Testing;

/// <summary>An empty ring of one real node, in a process of its own, on free ports of the loopback address.</summary>
/// <remarks>The node ends with this process at the latest, even if that is killed.</remarks>
public sealed class KvTestNode : IAsyncDisposable, IDisposable
{
    // A start keeps a CPU busy. Any number at once would all run out of time together.
    private static readonly SemaphoreSlim Starts = new(Environment.ProcessorCount);

    private readonly NodeProcess _process;

    private KvTestNode(NodeProcess process, string url)
    {
        _process = process;
        Url = new(url);
        ConnectionString = url;
        Client = new(new KvClientOptions { FollowNewRing = true }.WithNodes(url));
    }

    /// <summary>The root of its HTTP API.</summary>
    public Uri Url { get; }

    /// <summary>For the application under test: a connection string, which is also a valid list of nodes.</summary>
    public string ConnectionString { get; }

    /// <summary>A client that follows a new ring, and else has the defaults. It is disposed of with the node.</summary>
    public KvClient Client { get; }

    /// <summary>The last 1,000 lines that the node has logged. They remain after disposal.</summary>
    public string Log => _process.Log;

    /// <summary>The id of its process.</summary>
    public int ProcessId => _process.Id;

    /// <summary>The temporary folder with all its files.</summary>
    public string Folder => _process.Folder;

    /// <summary>Starts a node, and waits until it serves.</summary>
    /// <exception cref="InvalidOperationException">It did not start. The message has its log.</exception>
    public static Task<KvTestNode> StartAsync(CancellationToken cancellationToken = default) =>
        StartAsync(new KvTestNodeOptions(), cancellationToken);

    /// <inheritdoc cref="StartAsync(CancellationToken)"/>
    /// <exception cref="ArgumentException">The options have a setting that a test node cannot take.</exception>
    public static async Task<KvTestNode> StartAsync(
        KvTestNodeOptions options, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        var command = NodeCommand.For(options);
        await Starts.WaitAsync(cancellationToken).ConfigureAwait(false);
        NodeProcess? process = null;
        try
        {
            process = new(command);
            return new(process, await process.UrlAsync(options.StartTimeout, cancellationToken).ConfigureAwait(false));
        }
        catch
        {
            process?.Dispose();
            throw;
        }
        finally
        {
            Starts.Release();
        }
    }

    /// <summary>Kills the node, and deletes its folder.</summary>
    public void Dispose()
    {
        try
        {
            Client.Dispose();
        }
        finally
        {
            _process.Dispose();
        }
    }

    /// <inheritdoc cref="Dispose"/>
    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }
}
