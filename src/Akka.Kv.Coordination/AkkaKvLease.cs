using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;
using Akka.Kv.Client;

namespace Akka.Kv.Coordination;

/// <summary>An Akka.NET lease that is a key in Akka.Kv. Get it from <see cref="LeaseProvider"/>.</summary>
/// <remarks>It is safe for concurrent use: calls take effect in the order in which they were made.</remarks>
public sealed class AkkaKvLease : Lease
{
    /// <summary>The section of <see cref="DefaultConfig"/>, for <c>use-lease</c>.</summary>
    public const string ConfigPath = "akka.coordination.lease.kv";

    private readonly Lock _lock = new();
    private readonly KvLeaseSettings _settings;
    private readonly ILogger _log;
    private readonly OperationQueue _queue;
    private readonly KvClient _client;
    private readonly SingletonManager? _manager;
    private volatile KvLease? _held;
    private Action<Exception>? _onLost;

    /// <summary>Counts the calls of <see cref="Release"/>. Each one overrules the acquisitions before it.</summary>
    private long _releases;

    /// <summary>Called by <see cref="LeaseProvider"/>. It does not contact the store.</summary>
    /// <exception cref="ConfigurationException">The lease's section is not valid.</exception>
    public AkkaKvLease(LeaseSettings settings, ExtendedActorSystem system) : base(settings)
    {
        var clients = Clients.Of(system);
        _settings = KvLeaseSettings.From(settings);
        _log = clients.Log;
        _manager = SingletonManager.Of(system, settings.LeaseName);
        _queue = new(Key, settings.TimeoutSettings.OperationTimeout, _log);
        try
        {
            _client = clients.For(_settings.Connection, _queue);
        }
        catch (ArgumentException e)
        {
            throw KvLeaseSettings.Wrong(settings, e.Message, e);
        }
    }

    /// <summary>The reference configuration. Add it to the actor system's as a fallback.</summary>
    public static Config DefaultConfig { get; } =
        ConfigurationFactory.FromResource<AkkaKvLease>("Akka.Kv.Coordination.reference.conf");

    /// <summary>The key that stands for the lease.</summary>
    public string Key => _settings.Key;

    /// <summary>Greater than that of every earlier holder; null while the lease is not held.</summary>
    /// <remarks>Pass it to the resource that the lease guards, and let that refuse a token below its highest.</remarks>
    public ulong? FencingToken => _held is { IsHeld: true } held ? held.FencingToken : null;

    /// <summary>The <see cref="IKvLease.Fence"/> for transactions; null while the lease is not held.</summary>
    /// <remarks>Keep it for as long as the work relies on this acquisition: a later one has another.</remarks>
    public KvOperation? Fence => _held is { IsHeld: true } held ? held.Fence : null;

    /// <summary>Whether the lease is certainly held. It reads a clock, and never blocks.</summary>
    public override bool CheckLease() => _held is { IsHeld: true };

    /// <summary>Acquires the lease unless another holds it. If it is held already, its callback stays.</summary>
    /// <returns>False if it is another's turn, or if <see cref="Release"/> was called meanwhile.</returns>
    /// <exception cref="LeaseException">The store refused, or did not answer in time. It is not held.</exception>
    public override Task<bool> Acquire() => Acquire(null);

    /// <inheritdoc cref="Acquire()" path="/returns|/exception"/>
    /// <summary>Acquires the lease unless another holds it.</summary>
    /// <param name="leaseLostCallback">
    /// Called once if the lease is lost before it is released. It replaces the callback of an earlier call.
    /// It may block, throw or call the lease.
    /// </param>
    public override Task<bool> Acquire(Action<Exception>? leaseLostCallback)
    {
        lock (_lock)
        {
            var releases = _releases;
            return _queue.Enqueue("acquired", answer => AcquireAsync(new(answer, leaseLostCallback, releases)));
        }
    }

    /// <summary>Gives up the lease at once, and then frees its key for the next holder.</summary>
    /// <remarks>The key of a cluster singleton's lease is freed only when the singleton has stopped.</remarks>
    /// <returns>True, also if the lease was not held. A lost lease keeps its key for the safety margin.</returns>
    /// <exception cref="LeaseException">The lease is given up, but its key may stay until it expires.</exception>
    public override Task<bool> Release()
    {
        lock (_lock)
        {
            var held = _held;
            _held = null;
            _onLost = null;
            _releases++;
            var stopped = (held is null ? null : _manager?.SingletonStopped()) ?? Task.CompletedTask;
            return _queue.Enqueue("released", answer => ReleaseAsync(answer, held, stopped));
        }
    }

    private static async Task ReleaseAsync(TaskCompletionSource<bool> answer, KvLease? held, Task singletonStopped)
    {
        if (!singletonStopped.IsCompleted)
        {
            // A singleton may take longer to stop than an operation may last. The key is renewed until it has.
            answer.TrySetResult(true);
            await singletonStopped.ConfigureAwait(false);
        }

        // Freeing the key of a lost lease would take the safety margin from a holder that is still stopping.
        if (held is { IsHeld: true })
            await held.ReleaseAsync().ConfigureAwait(false);
        answer.TrySetResult(true);
    }

    private async Task AcquireAsync(Caller caller)
    {
        if (_held is { } held)
        {
            if (TryGrant(caller, held))
                return;
            // Its time may be up before its timer has fired.
            if (!held.IsHeld)
                Lose(held);
        }

        if (IsWaiting(caller) && await ClaimAsync().ConfigureAwait(false) is { } lease)
        {
            if (TryGrant(caller, lease))
                lease.Lost.Register(() => Lose(lease));
            else // Nobody knows of it, so it would renew itself forever.
                await lease.DisposeAsync().ConfigureAwait(false);
        }

        caller.Answer.TrySetResult(false);
    }

    private async Task<KvLease?> ClaimAsync()
    {
        var lease = await _client.TryAcquireLeaseAsync(Key, _settings.Options).ConfigureAwait(false);
        if (lease is not null || _manager is null)
            return lease;
        // In a hand-over the next manager asks just as the last one frees the key. A no would cost it a retry interval.
        using var timeout = new CancellationTokenSource(_settings.HandOverTimeout, TimeProvider.System);
        try
        {
            await _client.WatchAsync(Key).FirstAsync(entry => entry is null, timeout.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            return null;
        }

        return await _client.TryAcquireLeaseAsync(Key, _settings.Options).ConfigureAwait(false);
    }

    private bool IsWaiting(Caller caller)
    {
        lock (_lock)
            return caller.Releases == _releases && !caller.Answer.Task.IsCompleted;
    }

    private bool TryGrant(Caller caller, KvLease lease)
    {
        lock (_lock)
        {
            if (!IsWaiting(caller) || !lease.IsHeld)
                return false;
            // Set before the answer, so that CheckLease is true for whoever has it.
            var before = _held;
            _held = lease;
            if (!caller.Answer.TrySetResult(true))
            {
                _held = before;
                return false;
            }

            _onLost = caller.OnLost ?? _onLost;
            return true;
        }
    }

    private void Lose(KvLease lease)
    {
        Action<Exception>? onLost;
        lock (_lock)
        {
            if (_held != lease)
                return;
            onLost = _onLost;
            _onLost = null;
            _held = null;
        }

        if (onLost is not null)
            _ = TellAsync(onLost);
    }

    private async Task TellAsync(Action<Exception> onLost)
    {
        // Never within a turn: the callback may block, or wait for a call of its own.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            onLost(new LeaseException(
                $"The lease '{Key}' is lost: it was not renewed in time, its key was changed, or its actor system "
                + "has terminated."));
        }
        catch (Exception e)
        {
            _log.CallbackFailed(e, Key);
        }
    }

    /// <param name="Releases">How often the lease had been released when the caller asked for it.</param>
    private sealed record Caller(TaskCompletionSource<bool> Answer, Action<Exception>? OnLost, long Releases);
}
