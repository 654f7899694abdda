using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client.Leases;

/// <summary>One acquisition. Unless it has handed out a lease, disposing of it takes back what it wrote.</summary>
internal sealed class Contender : IAsyncDisposable
{
    /// <summary>Enough for a healthy ring, so that the caller can ask again at once, or end its process.</summary>
    private static readonly TimeSpan WithdrawalPatience = TimeSpan.FromSeconds(1);

    private readonly Ring _ring;
    private readonly KvLeaseOptions _options;
    private readonly LeaseRecord _record;
    private readonly LeaseCleanup _cleanup;
    private Task _claim = Task.CompletedTask;
    private KvLease? _lease;

    public Contender(Ring ring, string key, KvLeaseOptions? options)
    {
        (_ring, _options) = (ring, (options ?? new()).Checked());
        _record = new(_ring, Utf8.CheckKey(key), _options);
        _cleanup = new(_ring, _record);
    }

    /// <summary>Whether the key is free, or has a write of this contender that arrived late.</summary>
    public bool CanClaim(KvEntry? entry) => entry is null || _record.IsMine(entry);

    public async Task<KvLease?> TryAsync(CancellationToken cancellationToken)
    {
        var claim = _record.ClaimAsync(isRenewal: false, _ring.NewDeadline().At, cancellationToken);
        _claim = claim;
        if (await claim.WaitAsync(cancellationToken).ConfigureAwait(false) is { } grant)
            _lease = new(_ring, _record, _cleanup, _options, grant);
        return _lease;
    }

    public async ValueTask DisposeAsync()
    {
        if (_lease is null)
            await WithdrawAsync().EndsWithinAsync(WithdrawalPatience).ConfigureAwait(false);
    }

    private async Task WithdrawAsync()
    {
        // The caller has had the claim's failure, or has cancelled it. The cleanup logs its own.
        await _claim.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _cleanup.FreeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
