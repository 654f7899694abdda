using System.Diagnostics;
using System.Globalization;
using System.Net;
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
    private readonly HttpSender _sender;

    /// <param name="clients">Null to have connections of its own.</param>
    public Ring(KvClientOptions options, Func<HttpClient>? clients)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.Faults().ToList() is [_, ..] faults)
            throw new ArgumentException(string.Join(' ', faults));
        Timeouts = new(options.Timeout, options.AttemptTimeout, options.WatchIdleTimeout);
        Clock = new(options.TimeProvider);
        Log = options.LoggerFactory?.CreateLogger(PublicName) ?? NullLogger.Instance;
        Closed = _closed.Token;
        if (clients is null)
            _ownClient = new(Connections.CreateHandler(options)) { Timeout = Timeout.InfiniteTimeSpan };
        _sender = new(clients ?? (() => _ownClient!), options.ApiKey, options.TimeProvider);
        Pool = new(
            [.. options.Nodes.Distinct().Select(url => new Node(url))], _sender, Timeouts.Attempt, Log, Clock, Closed);
    }

    public Timeouts Timeouts { get; }

    public Clock Clock { get; }

    public StampClock Stamps { get; } = new();

    public ILogger Log { get; }

    public NodePool Pool { get; }

    /// <summary>Cancelled when the client is disposed of.</summary>
    public CancellationToken Closed { get; }

    /// <summary>The limits of a call that starts now.</summary>
    public Deadline NewDeadline() => new(Clock.Now + Timeouts.Call, Timeouts.Attempt);

    /// <summary>Sends a read, or a write for a single key.</summary>
    /// <exception cref="KvException">No answer came that <paramref name="read"/> could have.</exception>
    public async Task<T> SendAsync<T>(
        Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken)
    {
        var attempts = Pool.Begin();
        Failure? last = null, open = null;
        var count = 0;
        while (await NextNodeAsync(attempts, deadline, cancellationToken).ConfigureAwait(false) is { } node)
        {
            count++;
            var ((status, value), failure) = await AttemptAsync(
                node, request, answer => (answer.Status, read(answer)), deadline, cancellationToken)
                .ConfigureAwait(false);
            // After an attempt without outcome, a failed condition may be that attempt's own doing.
            var isRejected = status == HttpStatusCode.PreconditionFailed || failure?.Kind is FailureKind.Refused;
            if (open is not null && isRejected)
                break;
            if (failure is null)
                return value;
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();
            if (failure.Kind == FailureKind.Unknown && request.Method != HttpMethod.Get)
            {
                open ??= failure;
                if (request.Condition?.Expected is null)
                    break;
            }

            // An attempt that the deadline has cut short says less than the one before it.
            last = Clock.Now < deadline.At ? failure : last ?? failure;
            attempts.Failed(node, failure, Clock.Now);
        }

        throw open?.AsUnknownOutcome() ?? Unavailable(last, count);
    }

    /// <summary>Waits until a node is due.</summary>
    /// <returns>Null if none is before the deadline.</returns>
    public async ValueTask<Node?> NextNodeAsync(
        Attempts attempts, Deadline deadline, CancellationToken cancellationToken)
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (Closed.IsCancellationRequested)
                throw new ObjectDisposedException(PublicName);
            var now = Clock.Now;
            var (node, wait) = attempts.Next(now);
            if (wait >= deadline.At - now)
                return null;
            if (wait == TimeSpan.Zero)
                return node;
            // Timers count whole milliseconds.
            await PauseAsync(wait + TimeSpan.FromMilliseconds(1), cancellationToken).ConfigureAwait(false);
        }
    }

    public async Task<Attempt<T>> AttemptAsync<T>(
        Node node, Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken)
    {
        var left = TimeSpan.FromTicks(Math.Clamp((deadline.At - Clock.Now).Ticks, 0, deadline.PerAttempt.Ticks));
        Tracing.Attempting(Activity.Current, node);
        var attempt = await _sender.SendAsync(node, request, read, left + request.Wait, cancellationToken)
            .ConfigureAwait(false);
        if (!Closed.IsCancellationRequested)
            Pool.Report(node, attempt.Failure);
        return attempt;
    }

    public Task PauseAsync(TimeSpan pause, CancellationToken cancellationToken) =>
        Backoff.PauseAsync(pause, Clock.Provider, cancellationToken);

    public static KvException Unavailable(Failure? last, int attempts) =>
        last?.AsUnavailable(string.Create(
            CultureInfo.InvariantCulture,
            $"No node served the request in {attempts} {(attempts == 1 ? "attempt" : "attempts")}."))
        ?? new KvUnavailableException("The call's deadline passed before the request was sent.");

    public void Dispose()
    {
        _closed.Cancel();
        _ownClient?.Dispose();
    }
}

internal sealed record Timeouts(TimeSpan Call, TimeSpan Attempt, TimeSpan WatchIdle);

/// <param name="At">By the client's <see cref="Clock"/>.</param>
/// <param name="PerAttempt">The time that one node has.</param>
internal readonly record struct Deadline(TimeSpan At, TimeSpan PerAttempt);
