using Akka.Kv.Client.Transport.Http;
using Akka.Kv.Client.Transport.Updates;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Akka.Kv.Client.Transport;

/// <summary>The ring as a client sees it: sends a request to one node after another, as long as that is safe.</summary>
internal sealed class Ring : IDisposable
{
    /// <summary>The class by which users know it.</summary>
    private const string PublicName = "Akka.Kv.Client.KvClient";

    private readonly CancellationTokenSource _closed = new();
    private readonly HttpClient? _ownClient;
    private readonly KvClientOptions _options;
    private readonly Func<HttpClient>? _clients;
    private readonly Func<bool>? _mayProxyLoopback;

    /// <param name="clients">Null to have connections of its own.</param>
    /// <param name="log">Null to take one from the options' factory.</param>
    /// <param name="mayProxyLoopback">See <see cref="Credential"/>.</param>
    public Ring(
        KvClientOptions options, Func<HttpClient>? clients, ILogger? log = null, Func<bool>? mayProxyLoopback = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.Faults().ToList() is [_, ..] faults)
            throw new ArgumentException(string.Join(' ', faults));
        _options = options;
        _clients = clients;
        _mayProxyLoopback = mayProxyLoopback;
        Timeouts = new(options.Timeout, options.AttemptTimeout, options.WatchIdleTimeout);
        Clock = new(options.TimeProvider);
        Log = log ?? options.LoggerFactory?.CreateLogger(PublicName) ?? NullLogger.Instance;
        Closed = _closed.Token;
        if (clients is null)
            _ownClient = new(Connections.CreateHandler(options)) { Timeout = Timeout.InfiniteTimeSpan };
        Uri[] urls = [.. options.Nodes.Distinct()];
        var nodes = Array.ConvertAll(urls, url =>
            new Node(url, options.MaxRequestsPerNode, () => new(new(urls.Length, Timeouts.Attempt), Clock)));
        Identity = new(nodes.Length, options.Timeout, options.FollowNewRing, Log.RingChanged);
        var credential = new Credential(options, mayProxyLoopback);
        Sender = new(clients ?? (() => _ownClient!), credential, Identity, Clock) { KnowsProxy = clients is null };
        Pool = new(nodes, Sender, Timeouts.Attempt, Log, Clock, Closed)
        {
            Router = options.PreferReplicas && nodes.Length > 1 ? new(this, options.Zone) : null,
        };
        BatchCut = new(Timeouts.Attempt);
        UpdateQueues = new("update of the key", Clock, Timeouts.Call);
        LeaseQueues = new("wait for the lease", Clock, Timeouts.Call);
        RingCheck = new(this);
        RollCall = new(this);
    }

    /// <summary>Raised for each node that a listing or the deletion of a prefix has left out.</summary>
    public event Action<string>? NodeLeftOut;

    public Timeouts Timeouts { get; }

    public Clock Clock { get; }

    public StampWindows Windows { get; } = new();

    public ILogger Log { get; }

    public NodePool Pool { get; }

    public Link Link { get; } = new();

    public BatchCut BatchCut { get; }

    /// <summary>The last answer to a batch has said that the writers have left a backup's follower behind.</summary>
    public bool IsFollowerBehind { get; set; }

    public RingIdentity Identity { get; }

    public RingCheck RingCheck { get; }

    public RollCall RollCall { get; }

    public HttpSender Sender { get; }

    public KeyQueues UpdateQueues { get; }

    public KeyQueues LeaseQueues { get; }

    /// <summary>Null if a refused call ends at its timeout, as any other does.</summary>
    public BusyWait? BusyWait { get; set; }

    /// <summary>Cancelled when the client is disposed of.</summary>
    public CancellationToken Closed { get; }

    /// <summary>The limits of a call that starts now.</summary>
    public Deadline NewDeadline() => new(Clock.Now + Timeouts.Call, Timeouts.Attempt);

    /// <summary>The limits of a read that starts now, and has time for two nodes that hang.</summary>
    public Deadline NewFastDeadline()
    {
        var limit = TimeSpan.FromTicks(Math.Min(Timeouts.Call.Ticks, (Timeouts.Attempt * 1.2).Ticks));
        return new(Clock.Now + limit, Timeouts.Attempt / 2) { FailsFast = true };
    }

    /// <summary>Sends a read, or a write for a single key.</summary>
    /// <exception cref="KvException">No answer came that <paramref name="read"/> could have.</exception>
    public async Task<T> SendAsync<T>(
        Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken)
    {
        var call = new Call(this, deadline, request.Key, cancellationToken)
        {
            IsLongPoll = request.Wait > TimeSpan.Zero,
        };
        call.Prefer(request.PreferredNode);
        Failure? last = null, open = null;
        while (await AttemptAsync().ConfigureAwait(false) is var (node, ((status, value), failure)))
        {
            // After an attempt without outcome, a failed condition may be that attempt's own doing.
            var isRejected = status is HttpStatusCode.PreconditionFailed or HttpStatusCode.NotFound
                || failure?.Kind is FailureKind.Refused;
            if (open is not null && isRejected)
                break;
            if (failure is null)
                return value;
            if (!ReferenceEquals(request.Condition, KvCondition.AbsentAtOnce)
                && await call.OutwaitAsync(failure).ConfigureAwait(false))
                continue;
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();
            if (failure.Kind == FailureKind.Unknown && request.Method != HttpMethod.Get)
            {
                open ??= failure;
                if (request.Condition?.Expected is null)
                    break;
            }

            // An attempt that the deadline has cut short says less than the one before it.
            last = call.Left > TimeSpan.Zero ? failure : last ?? failure;
            call.Failed(node, failure);
        }

        throw open?.AsUnknownOutcome() ?? call.Unavailable(last);

        async Task<(Node Node, Attempt<(HttpStatusCode, T)> Attempt)?> AttemptAsync()
        {
            try
            {
                return await call.AttemptAsync<(HttpStatusCode, T)>(
                    _ => request, answer => (answer.Status, read(answer)), request.BodySize).ConfigureAwait(false);
            }
            catch (ObjectDisposedException) when (open is not null)
            {
                // It would pass for a write that was never sent.
                return null;
            }
        }
    }

    public void ReportLeftOut(string node, LogLevel level)
    {
        Log.NodeLeftOut(level, node);
        NodeLeftOut?.Invoke(node);
    }

    public void ThrowIfClosed()
    {
        if (Closed.IsCancellationRequested)
            throw new ObjectDisposedException(PublicName);
    }

    public Task PauseAsync(TimeSpan pause, CancellationToken cancellationToken) =>
        Backoff.PauseAsync(pause, Clock.Provider, cancellationToken);

    public static KvException Unavailable(Failure? last, int attempts) =>
        last?.AsUnavailable(string.Create(
            CultureInfo.InvariantCulture,
            $"No node served the request in {attempts} {(attempts == 1 ? "attempt" : "attempts")}."))
        ?? new KvUnavailableException("The call's deadline passed before the request was sent.");

    /// <summary>A way to reach the nodes after this is disposed of, for a lease that is released later.</summary>
    public Func<Ring> ReserveStandIn()
    {
        // Taken now: a container that is disposed of makes neither handlers nor loggers.
        var http = _clients?.Invoke();
        var mayProxyLoopback = _mayProxyLoopback?.Invoke() == true;
        return () => new(_options, http is null ? null : () => http, Log, () => mayProxyLoopback);
    }

    public void Dispose()
    {
        _closed.Cancel();
        _ownClient?.Dispose();
    }
}

internal sealed record Timeouts(TimeSpan Call, TimeSpan Attempt, TimeSpan WatchIdle);

/// <param name="At">By the client's <see cref="Clock"/>.</param>
/// <param name="PerAttempt">The time that one node has.</param>
internal readonly record struct Deadline(TimeSpan At, TimeSpan PerAttempt)
{
    /// <summary>The least time that a node has. What this adds to an attempt does not count against the call.</summary>
    public TimeSpan MinAttempt { get; init; }

    /// <summary>The call neither queues behind ordinary ones nor slows down, and no wait extends its time.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>The call waits neither for a ring that is down nor behind ordinary calls.</summary>
    public bool FailsFast { get; init; }

    /// <summary>The call queues as an ordinary one although it fails fast, so that it delays no read.</summary>
    public bool IsWrite { get; init; }

    public bool IsOfLease { get; init; }

    /// <summary>The first attempt that fails ends the call.</summary>
    public bool TriesOnce { get; init; }

    public bool IsFastRead => FailsFast && !IsWrite;
}
