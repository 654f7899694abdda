using System.Diagnostics;
using Akka.Kv.Client.Leases;

namespace Akka.Kv.Client;

/// <summary>The exclusive right to a key, which renews itself until it is released or lost.</summary>
public sealed class KvLease : IKvLease
{
    private const string NotRenewed = "no node renewed it in time.";

    /// <summary>What the callbacks get at least; and at most if one of them may be waiting for the release.</summary>
    private static readonly TimeSpan ShortGrace = TimeSpan.FromSeconds(1);

    /// <summary>How long disposing waits for the callbacks; and for the ring, beyond one node that hangs.</summary>
    private static readonly TimeSpan DisposalTimeout = TimeSpan.FromSeconds(3.5);

    private readonly Ring _ring;
    private readonly LeaseRecord _record;
    private readonly KvLeaseOptions _options;
    private readonly LossSignal _loss;

    /// <summary>Ends the renewals. Unlike <see cref="Lost"/>, it has none of the user's callbacks.</summary>
    private readonly CancellationTokenSource _ended;
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _freed;
    private readonly Lock _gate = new();
    private TimeSpan _validUntil;
    private volatile bool _isReleased;

    internal KvLease(Ring ring, LeaseRecord record, LeaseCleanup cleanup, KvLeaseOptions options, Grant grant)
    {
        _ring = ring;
        _record = record;
        _options = options;
        FencingToken = grant.Version.Value;
        Fence = KvOperation.Check(record.Key, KvCondition.Value(record.Value));
        _loss = new(record.Key, ring.Log);
        _ended = new(Timeout.InfiniteTimeSpan, ring.Clock.Provider);
        _ended.Token.Register(() => _ = _loss.RaiseAsync());
        Extend(grant);
        _freed = HoldAsync(grant, cleanup);
        // Its failure is logged, and there may be no caller left to observe it.
        _ = _freed.EndsWithinAsync(Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc/>
    public string Key => _record.Key;

    /// <inheritdoc/>
    public ulong FencingToken { get; }

    /// <inheritdoc/>
    public KvOperation Fence { get; }

    /// <inheritdoc/>
    public CancellationToken Lost => _loss.Token;

    /// <inheritdoc/>
    public bool IsHeld
    {
        get
        {
            lock (_gate)
                return !Lost.IsCancellationRequested && _ring.Clock.Now < _validUntil;
        }
    }

    /// <summary>How long the lease is still held if no further renewal succeeds; zero once it is lost.</summary>
    public TimeSpan Remaining
    {
        get
        {
            lock (_gate)
                return Lost.IsCancellationRequested ? TimeSpan.Zero : TimeUntil(_validUntil);
        }
    }

    /// <inheritdoc/>
    public Task ReleaseAsync(CancellationToken cancellationToken = default)
    {
        _ = StopHolderAsync();
        return _freed.WaitAsync(cancellationToken);
    }

    /// <summary>Releases the lease, also after its client was disposed of. It never throws.</summary>
    /// <remarks>If a callback or the ring takes more than some seconds, the release goes on without it.</remarks>
    public async ValueTask DisposeAsync()
    {
        _ = StopHolderAsync();
        if (await _stopped.Task.EndsWithinAsync(DisposalTimeout).ConfigureAwait(false))
            await _freed.EndsWithinAsync(_record.PerAttempt + DisposalTimeout).ConfigureAwait(false);
    }

    private async Task StopHolderAsync()
    {
        var grace = _loss.IsInCallback || _options.Margin < ShortGrace ? ShortGrace : _options.Margin;
        _isReleased = true;
        var callbacks = _loss.RaiseAsync();
        _ = _ended.CancelAsync();
        var haveEnded = await callbacks.EndsWithinAsync(grace).ConfigureAwait(false);
        if (_stopped.TrySetResult() && !haveEnded)
            _ring.Log.LeaseCallbackStuck(Key, grace);
    }

    private async Task HoldAsync(Grant grant, LeaseCleanup cleanup)
    {
        // Renewals are no part of the trace that acquired the lease.
        Activity.Current = null;
        await RenewAsync(grant).ConfigureAwait(false);
        // A renewal whose answer was lost keeps the key for longer than the holder was promised to have for stopping.
        using var margin = _ring.Clock.Provider.CreateTimer(
            _ => EndMargin(), null, TimeUntil(_validUntil + _options.Margin), Timeout.InfiniteTimeSpan);
        await _stopped.Task.ConfigureAwait(false);
        await cleanup.FreeAsync().ConfigureAwait(false);
    }

    private void EndMargin()
    {
        // A client that is disposed of sends nothing unasked.
        if (!_ring.Closed.IsCancellationRequested)
            _stopped.TrySetResult();
    }

    private TimeSpan TimeUntil(TimeSpan moment) => TimeSpan.FromTicks(Math.Max((moment - _ring.Clock.Now).Ticks, 0));

    private void Extend(Grant grant)
    {
        _validUntil = grant.StartedAt + _options.Validity;
        _ended.CancelAfter(TimeUntil(_validUntil));
    }

    /// <summary>One step for readers of <see cref="IsHeld"/>, which must never turn true again.</summary>
    private bool TryExtend(Grant grant)
    {
        lock (_gate)
        {
            if (!IsHeld)
                return false;
            Extend(grant);
            return true;
        }
    }

    private async Task RenewAsync(Grant grant)
    {
        using var closing = _ring.Closed.Register(_ended.Cancel);
        var leaving = _ring.Identity.Leaving;
        using var moving = leaving.Register(_ended.Cancel);
        string reason;
        try
        {
            reason = await RenewUntilLostAsync(grant, _ended.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
        {
            reason = _ring.Closed.IsCancellationRequested ? "its client was disposed of."
                : leaving.IsCancellationRequested ? "its ring was replaced."
                : NotRenewed;
        }
        catch (Exception e)
        {
            reason = e.Message;
        }

        var isLost = !_isReleased;
        _ = _loss.RaiseAsync();
        if (isLost)
            _ring.Log.LeaseLost(Key, reason);
    }

    private async Task<string> RenewUntilLostAsync(Grant grant, CancellationToken cancellationToken)
    {
        while (true)
        {
            await _ring.PauseAsync(grant.StartedAt + _options.Interval - _ring.Clock.Now, cancellationToken)
                .ConfigureAwait(false);
            if (await _record.ClaimAsync(isRenewal: true, _validUntil, cancellationToken).ConfigureAwait(false)
                is not { } renewed)
                return "its key was changed, deleted or has expired.";
            if (!TryExtend(renewed))
                return NotRenewed;
            grant = renewed;
        }
    }
}
