using Akka.Kv.Client.Batches;
using Akka.Kv.Client.Prefixes;
using Akka.Kv.Client.Sharing;
using Akka.Kv.Client.Transactions;
using Akka.Kv.Client.Transport.SendOnce;
using Akka.Kv.Client.Watches;

namespace Akka.Kv.Client;

/// <summary>A client of one ring. It is safe for concurrent use: create one, and keep it.</summary>
/// <remarks>
/// Calls spread over the nodes, avoid those that fail, and are retried until <see cref="KvClientOptions.Timeout"/>.
/// A write that may have been applied is repeated only if it cannot apply twice. Otherwise the call throws
/// <see cref="KvOutcomeUnknownException"/>. A write that is cancelled may also have been applied.
/// </remarks>
public sealed class KvClient : IKvClient, IDisposable
{
    /// <summary>The name of the <see cref="System.Diagnostics.ActivitySource"/> that traces the calls.</summary>
    public const string ActivitySourceName = Tracing.SourceName;

    /// <summary>The name under which the client asks an <see cref="IHttpClientFactory"/>.</summary>
    public const string HttpClientName = "Akka.Kv";

    private readonly string _quorum;
    private readonly bool _ownsRing;
    private readonly SharingQueues? _sharing;
    private readonly EntityRequests _requests;

    /// <summary>Creates a client with the default options.</summary>
    /// <param name="nodes">The URLs of one or more nodes, such as <c>http://localhost:8080</c>.</param>
    /// <exception cref="ArgumentException">There is no URL, or a wrong one.</exception>
    public KvClient(params string[] nodes) : this(new KvClientOptions().WithNodes(nodes))
    {
    }

    /// <summary>Creates a client with connections of its own.</summary>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    public KvClient(KvClientOptions options) : this(new Ring(options, clients: null), options)
    {
    }

    /// <summary>Creates a client that sends through the caller's <see cref="HttpClient"/>.</summary>
    /// <remarks>That client decides which certificates are trusted, and should not follow redirects.</remarks>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    public KvClient(KvClientOptions options, HttpClient http) : this(options, () => http, mayProxyLoopback: () => true)
    {
        ArgumentNullException.ThrowIfNull(http);
        SendObserver.Start();
    }

    internal KvClient(KvClientOptions options, Func<HttpClient> clients, Func<bool>? mayProxyLoopback = null)
        : this(new Ring(options, clients, mayProxyLoopback: mayProxyLoopback), options)
    {
    }

    private KvClient(Ring ring, KvClientOptions options)
        : this(ring, options.AutoBatch ? new(ring) : null, "", ownsRing: true)
    {
    }

    private KvClient(Ring ring, SharingQueues? sharing, string quorum, bool ownsRing)
    {
        Ring = ring;
        _quorum = quorum;
        _ownsRing = ownsRing;
        _sharing = sharing;
        _requests = new(ring, quorum, sharing);
    }

    internal Ring Ring { get; }

    internal EntityRequests Requests => _requests;

    /// <inheritdoc/>
    public Task<KvEntry?> GetAsync(string key, CancellationToken cancellationToken = default) =>
        FailFastScope.IsActive
            ? GetOrFailFastAsync(key, cancellationToken)
            : _requests.GetAsync(key, Ring.NewDeadline(), cancellationToken);

    /// <summary>Reads a key, but waits neither for a ring that is down nor behind a burst of other calls.</summary>
    /// <remarks>
    /// A node has half of <see cref="KvClientOptions.AttemptTimeout"/> to answer, and the read has time for two that
    /// hang. Once all nodes have been failing for a fifth of that timeout, it fails within a twentieth of it. It also
    /// fails when several nodes find no quorum for the key.
    /// </remarks>
    /// <returns>Null if the key has no value.</returns>
    /// <exception cref="KvException">The read was refused, or no node served it in time.</exception>
    public Task<KvEntry?> GetOrFailFastAsync(string key, CancellationToken cancellationToken = default) =>
        _requests.GetAsync(key, Ring.NewFastDeadline(), cancellationToken);

    /// <inheritdoc/>
    public Task<KvVersion> PutAsync(
        string key, byte[] value, TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        PutAsync(key, Values.Check(value), ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public async Task<KvVersion> PutAsync(
        string key, ReadOnlyMemory<byte> value, TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        (await _requests.PutAsync(key, value, null, ttl, Ring.NewDeadline(), cancellationToken).ConfigureAwait(false))
        .Version!.Value;

    /// <inheritdoc/>
    public Task<KvWriteResult> TryPutAsync(
        string key, byte[] value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        TryPutAsync(key, Values.Check(value), condition, ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public Task<KvWriteResult> TryPutAsync(
        string key, ReadOnlyMemory<byte> value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return _requests.PutAsync(key, value, condition, ttl, Ring.NewDeadline(), cancellationToken);
    }

    /// <inheritdoc/>
    public Task DeleteAsync(string key, CancellationToken cancellationToken = default) =>
        _requests.DeleteAsync(key, null, Ring.NewDeadline(), cancellationToken);

    /// <inheritdoc/>
    public Task<KvWriteResult> TryDeleteAsync(
        string key, KvCondition condition, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return _requests.DeleteAsync(key, condition, Ring.NewDeadline(), cancellationToken);
    }

    /// <inheritdoc/>
    public Task<long> DeletePrefixAsync(
        string prefix, IProgress<long>? progress = null, CancellationToken cancellationToken = default)
    {
        var deletion = new PrefixDeletion(prefix, progress, ListKeysOfAllNodesAsync, BatchAsync);
        // A page always has the default quorum.
        return Tracing.TraceAsync("delete_prefix", () => _quorum.Length == 0
            ? new DeletionPages(Ring, deletion, cancellationToken).RunAsync()
            : deletion.RunAsync(() => deletion.ListAndDeleteAsync(after: null, cancellationToken)));
    }

    /// <inheritdoc/>
    public Task<long> IncrementAsync(
        string key, long by = 1, TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        _requests.IncrementAsync(key, by, ttl, Ring.NewDeadline(), cancellationToken);

    /// <inheritdoc/>
    public Task<KvIncrementResult> TryIncrementAsync(
        string key, long by, long? min = null, long? max = null, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        _requests.TryIncrementAsync(key, by, (min, max), ttl, Ring.NewDeadline(), cancellationToken);

    /// <inheritdoc/>
    /// <remarks>The value is neither read nor sent.</remarks>
    public Task<KvWriteResult> TryExpireAsync(
        string key, TimeSpan? ttl, KvCondition? condition = null, CancellationToken cancellationToken = default) =>
        _requests.ExpireAsync(key, ttl, KvCondition.CheckForExpiry(condition), Ring.NewDeadline(), cancellationToken);

    /// <inheritdoc/>
    public Task<KvEntry?> UpdateAsync(
        string key, Func<KvEntry?, byte[]?> change, TimeSpan? ttl = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        return Tracing.TraceAsync("update", () => new Update(Ring, key, change, ttl).RunAsync(cancellationToken));
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<KvResult>> BatchAsync(
        IEnumerable<KvOperation> operations, CancellationToken cancellationToken = default) =>
        Tracing.TraceAsync("batch", () => new Batch(Ring, _quorum).RunAsync(operations, cancellationToken));

    /// <inheritdoc/>
    public Task<KvTransactionResult> TransactAsync(
        IEnumerable<KvOperation> operations, CancellationToken cancellationToken = default)
    {
        var transaction = new Transaction(Ring, _quorum, TransactionCheck.Checked(operations));
        return Tracing.TraceAsync("transaction", () => transaction.RunAsync(cancellationToken));
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<KvEntry> ListAsync(
        string prefix = "", string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvEntry>(Ring, Utf8.CheckPrefix(prefix), ListingForm.Entries)
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<KvKeyInfo> ListKeysAsync(
        string prefix = "", string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvKeyInfo>(Ring, Utf8.CheckPrefix(prefix), ListingForm.Keys)
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<KvKeySize> ListSizesAsync(
        string prefix = "", string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvKeySize>(Ring, Utf8.CheckPrefix(prefix), ListingForm.Sizes)
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<KvFolderItem> ListFolderAsync(
        string prefix = "", string delimiter = "/", string? after = null, CancellationToken cancellationToken = default)
    {
        var form = ListingForm.Folder(Utf8.CheckKey(delimiter));
        return new Listing<KvFolderItem>(Ring, Utf8.CheckPrefix(prefix), form)
            .ReadAsync(Utf8.CheckPrefix(after ?? "", nameof(after)), cancellationToken);
    }

    /// <summary>Like <see cref="ListAsync"/>, but waits for every node that is up.</summary>
    internal IAsyncEnumerable<KvEntry> ListOfAllNodesAsync(string prefix, string? after = null) =>
        new Listing<KvEntry>(Ring, Utf8.CheckPrefix(prefix), ListingForm.Entries) { WaitsForAll = true }
            .ReadAheadAsync(after);

    /// <summary>Like <see cref="ListKeysAsync"/>, but waits for every node that is up.</summary>
    internal IAsyncEnumerable<KvKeyInfo> ListKeysOfAllNodesAsync(
        string prefix, string? after = null, CancellationToken cancellationToken = default) =>
        new Listing<KvKeyInfo>(Ring, Utf8.CheckPrefix(prefix), ListingForm.Keys) { WaitsForAll = true }
            .ReadAsync(after, cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<KvEntry?> WatchAsync(string key, CancellationToken cancellationToken = default) =>
        KeyWatch.FollowAsync(Ring, Utf8.CheckKey(key), mayRead: false, cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<KvChange> WatchPrefixAsync(string prefix, CancellationToken cancellationToken = default) =>
        PrefixWatch.FollowAsync(Ring, Utf8.CheckPrefix(prefix), cancellationToken);

    /// <inheritdoc/>
    public async Task<IReadOnlyList<KvNodeHealth>> CheckNodesAsync(CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(Ring.Closed.IsCancellationRequested, this);
        return await Task.WhenAll(Ring.Pool.Nodes.Select(async node => new KvNodeHealth(
            node.Url, (await Ring.Pool.ProbeAsync(node, cancellationToken).ConfigureAwait(false))?.Text)))
            .ConfigureAwait(false);
    }

    /// <summary>A view of this client whose gets, puts, deletes and batches use another quorum.</summary>
    /// <remarks>Only the default quorum is linearizable; conditions, increments and transactions need it.</remarks>
    /// <param name="ack">The replicas that must confirm.</param>
    /// <param name="from">The replicas that are asked; by default, and at most, all copies of the key.</param>
    public KvClient WithQuorum(int ack, int? from = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(ack);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ack, from ?? ack);
        return new(Ring, _sharing, from is null ? $"&ack={ack}" : $"&ack={ack}&from={from}", ownsRing: false);
    }

    IKvClient IKvClient.WithQuorum(int ack, int? from) => WithQuorum(ack, from);

    async Task<IKvLease?> IKvClient.TryAcquireLeaseAsync(
        string key, KvLeaseOptions? options, CancellationToken cancellationToken) =>
        await KvLeaseExtensions.TryAcquireLeaseAsync(this, key, options, cancellationToken).ConfigureAwait(false);

    async Task<IKvLease> IKvClient.AcquireLeaseAsync(
        string key, KvLeaseOptions? options, CancellationToken cancellationToken) =>
        await KvLeaseExtensions.AcquireLeaseAsync(this, key, options, cancellationToken).ConfigureAwait(false);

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
