using System.Diagnostics;
using Akka.Kv.Client.Leases;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client;

/// <summary>The exclusive right to a key, which renews itself until it is released or lost.</summary>
public sealed class KvLease : IKvLease
{
    private const string NotRenewed = "no node renewed it in time.";

    private readonly Ring _ring;
    private readonly LeaseRecord _record;
    private readonly KvLeaseOptions _options;
    private readonly CancellationTokenSource _lost;
    private readonly Task _renewing;
    private readonly Lazy<Task> _release;
    private readonly Lock _gate = new();
    private TimeSpan _validUntil;
    private volatile bool _isReleased;

    internal KvLease(Ring ring, LeaseRecord record, KvLeaseOptions options, Grant grant)
    {
        (_ring, _record, _options, FencingToken) = (ring, record, options, grant.Version.Value);
        _lost = new(Timeout.InfiniteTimeSpan, ring.Clock.Provider);
        _release = new(ReleaseOnceAsync);
        Lost = _lost.Token;
        Extend(grant);
        _renewing = RenewAsync(grant);
    }

    /// <inheritdoc/>
    public string Key => _record.Key;

    /// <inheritdoc/>
    public ulong FencingToken { get; }

    /// <inheritdoc/>
    public CancellationToken Lost { get; }

    /// <inheritdoc/>
    public bool IsHeld
    {
        get
        {
            lock (_gate)
                return !Lost.IsCancellationRequested && _ring.Clock.Now < _validUntil;
        }
    }

    /// <inheritdoc/>
    public Task ReleaseAsync(CancellationToken cancellationToken = default) =>
        _release.Value.WaitAsync(cancellationToken);

    /// <summary>Releases the lease. If the ring cannot be reached, it logs that and lets the lease expire.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await ReleaseAsync().ConfigureAwait(false);
        }
        catch (Exception e) when (e is KvException or ObjectDisposedException)
        {
            _ring.Log.LeaseNotReleased(Key, e.Message);
        }
    }

    private void Extend(Grant grant)
    {
        _validUntil = grant.StartedAt + _options.Validity;
        _lost.CancelAfter(TimeSpan.FromTicks(Math.Max((_validUntil - _ring.Clock.Now).Ticks, 0)));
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
        // Renewals are no part of the trace that acquired the lease.
        Activity.Current = null;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(Lost, _ring.Closed);
        string reason;
        try
        {
            reason = await RenewUntilLostAsync(grant, ended.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
        {
            reason = _ring.Closed.IsCancellationRequested ? "its client was disposed of." : NotRenewed;
        }
        catch (KvException e)
        {
            reason = e.Message;
        }

        if (!_isReleased)
            _ring.Log.LeaseLost(Key, reason);
        // Not awaited: the holder's callbacks may take long, and the release waits for this method.
        _ = _lost.CancelAsync();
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

    private async Task ReleaseOnceAsync()
    {
        _isReleased = true;
        await _lost.CancelAsync().ConfigureAwait(false);
        await _renewing.ConfigureAwait(false);
        await _record.RemoveAsync(CancellationToken.None).ConfigureAwait(false);
    }
}
