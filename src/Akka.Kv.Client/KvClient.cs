using Akka.Kv.Client.Batches;
using Akka.Kv.Client.Transport;
using Akka.Kv.Client.Watches;

namespace Akka.Kv.Client;

/// <summary>A client of one ring. It is safe for concurrent use: create one, and keep it.</summary>
/// <remarks>
/// Calls go to the nodes in turn, avoid those that fail, and are retried until <see cref="KvClientOptions.Timeout"/>.
/// A write that may have been applied is repeated only if it cannot apply twice. Otherwise the call throws
/// <see cref="KvOutcomeUnknownException"/>. A write that is cancelled may also have been applied.
/// </remarks>
public sealed class KvClient : IDisposable
{
    /// <summary>The name of the <see cref="System.Diagnostics.ActivitySource"/> that traces the calls.</summary>
    public const string ActivitySourceName = Tracing.SourceName;

    /// <summary>The name under which the client asks an <see cref="IHttpClientFactory"/>.</summary>
    public const string HttpClientName = "Akka.Kv";

    private readonly string _quorum;
    private readonly bool _ownsRing;
    private readonly EntityRequests _requests;

    /// <summary>Creates a client with the default options.</summary>
    /// <param name="nodes">The URLs of one or more nodes, such as <c>http://localhost:8080</c>.</param>
    /// <exception cref="ArgumentException">There is no URL, or a wrong one.</exception>
    public KvClient(params string[] nodes) : this(new KvClientOptions().WithNodes(nodes))
    {
    }

    /// <summary>Creates a client with connections of its own.</summary>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    public KvClient(KvClientOptions options) : this(new Ring(options, clients: null), "", ownsRing: true)
    {
    }

    /// <summary>Creates a client that sends through the caller's <see cref="HttpClient"/>.</summary>
    /// <remarks>That client decides which certificates are trusted, and should not follow redirects.</remarks>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    public KvClient(KvClientOptions options, HttpClient http) : this(options, () => http) =>
        ArgumentNullException.ThrowIfNull(http);

    internal KvClient(KvClientOptions options, Func<HttpClient> clients)
        : this(new Ring(options, clients), "", ownsRing: true)
    {
    }

    private KvClient(Ring ring, string quorum, bool ownsRing) =>
        (Ring, _quorum, _ownsRing, _requests) = (ring, quorum, ownsRing, new(ring, quorum));

    internal Ring Ring { get; }

    /// <summary>Reads a key.</summary>
    /// <returns>Null if it has no value.</returns>
    /// <exception cref="KvException">The read was refused, or no node served it in time.</exception>
    public Task<KvEntry?> GetAsync(string key, CancellationToken cancellationToken = default) =>
        _requests.GetAsync(key, Ring.NewDeadline(), cancellationToken);

    /// <summary>Stores a value. It expires after <paramref name="ttl"/>, or never if that is null.</summary>
    /// <returns>The version of the write.</returns>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public async Task<KvVersion> PutAsync(
        string key, ReadOnlyMemory<byte> value, TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        (await _requests.PutAsync(key, value, null, ttl, Ring.NewDeadline(), cancellationToken).ConfigureAwait(false))
        .Version!.Value;

    /// <summary>Stores a value if the condition holds. It expires after <paramref name="ttl"/>, or never.</summary>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied, but at most once.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public Task<KvWriteResult> TryPutAsync(
        string key, ReadOnlyMemory<byte> value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return _requests.PutAsync(key, value, condition, ttl, Ring.NewDeadline(), cancellationToken);
    }

    /// <summary>Deletes a key. It is no error if the key has no value.</summary>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public Task DeleteAsync(string key, CancellationToken cancellationToken = default) =>
        _requests.DeleteAsync(key, null, Ring.NewDeadline(), cancellationToken);

    /// <summary>Deletes a key if the condition holds.</summary>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied, but at most once.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public Task<KvWriteResult> TryDeleteAsync(
        string key, KvCondition condition, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return _requests.DeleteAsync(key, condition, Ring.NewDeadline(), cancellationToken);
    }

    /// <summary>Changes a value by compare-and-set, and starts over whenever another writer was faster.</summary>
    /// <param name="key">The key.</param>
    /// <param name="change">
    /// Gets the entry, or null if there is none. Returns the new value, or null to delete the key. It may be called
    /// several times, so it should have no side effects.
    /// </param>
    /// <param name="ttl">Null keeps the entry's expiry; <see cref="Timeout.InfiniteTimeSpan"/> removes it.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>The entry as it was written, with its expiry by this machine's clock; null after a deletion.</returns>
    /// <exception cref="KvOutcomeUnknownException">The change may or may not be applied, but at most once.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public Task<KvEntry?> UpdateAsync(
        string key, Func<KvEntry?, byte[]?> change, TimeSpan? ttl = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        return Tracing.TraceAsync("update", () => new Update(Ring, key, change, ttl).RunAsync(cancellationToken));
    }

    /// <summary>Runs any number of operations. They are no transaction: <b>check each result</b>.</summary>
    /// <remarks>
    /// Operations on one key run in their order, others in any. Once the ring refuses a whole request, as for a missing
    /// role, or serves nothing until the deadline, the operations that are left fail without being sent.
    /// </remarks>
    /// <returns>A result for each operation, in their order.</returns>
    public Task<IReadOnlyList<KvResult>> BatchAsync(
        IEnumerable<KvOperation> operations, CancellationToken cancellationToken = default) =>
        Tracing.TraceAsync("batch", () => new Batch(Ring, _quorum).RunAsync(operations, cancellationToken));

    /// <summary>The entries under a prefix, sorted by the UTF-8 of their keys. They are no snapshot.</summary>
    /// <param name="prefix">Empty for all keys.</param>
    /// <param name="after">Only keys that sort after this one, to continue an earlier listing.</param>
    /// <param name="cancellationToken">Ends the listing.</param>
    /// <exception cref="KvException">A page was refused, or no node served it in time.</exception>
    public IAsyncEnumerable<KvEntry> ListAsync(
        string prefix = "", string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvEntry>(Ring, Utf8.CheckPrefix(prefix), withValues: true, entry => entry.ToEntry())
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);

    /// <summary>As <see cref="ListAsync"/>, without the values.</summary>
    public IAsyncEnumerable<KvKeyInfo> ListKeysAsync(
        string prefix = "", string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvKeyInfo>(Ring, Utf8.CheckPrefix(prefix), withValues: false, entry => entry.ToKeyInfo())
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);

    /// <summary>A key's current entry, and then each new one; null while it has no value.</summary>
    /// <remarks>It delivers state, not history: of quick changes, only the last one is certain to come.</remarks>
    /// <exception cref="KvUnavailableException">The first entry did not come in time. Later outages pass.</exception>
    /// <exception cref="KvRefusedException">The API key does not grant it, or no longer does.</exception>
    public IAsyncEnumerable<KvEntry?> WatchAsync(string key, CancellationToken cancellationToken = default) =>
        KeyWatch.FollowAsync(Ring, Utf8.CheckKey(key), cancellationToken);

    /// <summary>The entries under a prefix, and then their changes, as steps that keep a copy up to date.</summary>
    /// <remarks>It delivers state, not history: of quick changes, only the last one is certain to come.</remarks>
    /// <exception cref="KvUnavailableException">The first copy did not come in time. Later outages pass.</exception>
    /// <exception cref="KvRefusedException">The API key does not grant it, or no longer does.</exception>
    public IAsyncEnumerable<KvChange> WatchPrefixAsync(string prefix, CancellationToken cancellationToken = default) =>
        PrefixWatch.FollowAsync(Ring, Utf8.CheckPrefix(prefix), cancellationToken);

    /// <summary>Asks each configured node whether it is ready.</summary>
    public async Task<IReadOnlyList<KvNodeHealth>> CheckNodesAsync(CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(Ring.Closed.IsCancellationRequested, this);
        return await Task.WhenAll(Ring.Pool.Nodes.Select(async node => new KvNodeHealth(
            node.Url, (await Ring.Pool.ProbeAsync(node, cancellationToken).ConfigureAwait(false))?.Text)))
            .ConfigureAwait(false);
    }

    /// <summary>A view of this client whose gets, puts, deletes and batches use another quorum.</summary>
    /// <remarks>Only the default quorum is linearizable, and conditional writes are refused with any other.</remarks>
    /// <param name="ack">The replicas that must confirm.</param>
    /// <param name="from">The replicas that are asked; by default all.</param>
    public KvClient WithQuorum(int ack, int? from = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(ack);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ack, from ?? ack);
        return new(Ring, from is null ? $"&ack={ack}" : $"&ack={ack}&from={from}", ownsRing: false);
    }

    /// <summary>Ends the client's watches and leases, and closes its own connections.</summary>
    public void Dispose()
    {
        if (_ownsRing)
            Ring.Dispose();
    }
}

/// <summary>Whether a node serves requests.</summary>
/// <param name="Node">Its URL.</param>
/// <param name="Problem">Why it does not; null if it is ready.</param>
public sealed record KvNodeHealth(Uri Node, string? Problem)
{
    /// <summary>Whether it has answered that it is ready.</summary>
    public bool IsReady => Problem is null;
}
