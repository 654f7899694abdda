using System.Runtime.CompilerServices;

namespace Akka.Kv.Client.Leases;

/// <summary>One acquisition. Unless it has handed out a lease, disposing of it takes back what it wrote.</summary>
internal sealed class Contender : IAsyncDisposable
{
    /// <summary>Enough for a healthy ring, so that the caller can ask again at once, or end its process.</summary>
    private static readonly TimeSpan WithdrawalTimeout = TimeSpan.FromSeconds(1);

    private readonly Ring _ring;
    private readonly KvLeaseOptions _options;
    private readonly LeaseRecord _record;
    private readonly LeaseCleanup _cleanup;
    private readonly Lookout _lookout;
    private readonly bool _waits;
    private QueuePosition _position;
    private KeyQueues.Place? _place;
    private Task _claim = Task.CompletedTask;
    private bool _hasGivenWay;
    private KvLease? _lease;

    /// <param name="waits">False for a single try, whose position in line passes to the client's next one.</param>
    public Contender(Ring ring, string key, KvLeaseOptions? options, bool waits)
    {
        _ring = ring;
        _options = (options ?? new()).Checked();
        _waits = waits;
        _record = new(_ring, Utf8.CheckKey(key), _options);
        _lookout = new(_ring, key);
        _cleanup = new(_ring, _record, _lookout);
        var position = new QueuePosition(_ring, key, _options.OwnerName);
        _position = waits ? position : KeptPositions.Resume(_ring, key, position);
    }

    /// <summary>Waits for the client's earlier waiters. One that gives up leaves it its position.</summary>
    /// <param name="place">It is left when the contender is disposed of.</param>
    public async Task TakeTurnAsync(KeyQueues.Place place, CancellationToken cancellationToken)
    {
        _place = place;
        await place.WaitAsync(cancellationToken).ConfigureAwait(false);
        _position = place.Inherit(_position);
        // Each of the waiters may be first for less than a beat.
        _position.Keep();
    }

    public async Task<KvLease?> TryAsync(CancellationToken cancellationToken)
    {
        _hasGivenWay = await MustGiveWayAsync(cancellationToken).ConfigureAwait(false);
        if (!_hasGivenWay)
        {
            var claim = _record.ClaimAsync(isRenewal: false, _ring.NewDeadline().At, cancellationToken);
            _claim = claim;
            if (await claim.WaitAsync(cancellationToken).ConfigureAwait(false) is { } grant)
                return _lease = new(_ring, _record, _cleanup, _options, grant);
            if (_record.Rival is { } rival)
                _position.Saw(rival);
        }

        _position.Keep();
        return null;
    }

    /// <summary>Waits until another try is worthwhile, and keeps the contender's position meanwhile.</summary>
    /// <param name="watch">A watch of the lease's key, which ends with the token.</param>
    public async Task WaitAsync(IAsyncEnumerable<KvEntry?> watch, CancellationToken cancellationToken)
    {
        // The key stays free until the next in line takes it, and for good if that one is dead.
        if (_hasGivenWay)
            await _ring.PauseAsync(Backoff.AfterFailures(1), cancellationToken).ConfigureAwait(false);
        // No event tells of the end of that delay.
        else if (_record.HasMetEarlyExpiry)
            await _ring.PauseAsync(Backoff.AfterRefusals(1), cancellationToken).ConfigureAwait(false);
        var claimable = UntilClaimableAsync(watch);
        while (!await claimable.EndsWithinAsync(WaitHistory.Beat).ConfigureAwait(false))
            _position.Keep();
        await claimable.ConfigureAwait(false);
        _lookout.MayComeBack();
    }

    public async ValueTask DisposeAsync()
    {
        var withdrawal = _lease is null ? WithdrawAsync() : Task.CompletedTask;
        if (!_waits && _lease is not null)
            KeptPositions.Forget(_ring, _record.Key);
        var leaving = LeaveQueue()?.LeaveAsync() ?? Task.CompletedTask;
        await Task.WhenAll(withdrawal, leaving).EndsWithinAsync(WithdrawalTimeout).ConfigureAwait(false);
    }

    /// <returns>The position if it ends here.</returns>
    private QueuePosition? LeaveQueue()
    {
        if (_place is null)
            return _lease is null ? null : _position;
        var heirWait = _lease is null ? null : _position.Win(new(_lease.FencingToken));
        return _place.Leave(hasWon: _lease is not null, heirWait) as QueuePosition;
    }

    private async Task<bool> MustGiveWayAsync(CancellationToken cancellationToken)
    {
        // A late write of this contender may have the key, which is then of no use to the next in line.
        if (_record.MayExist || !_lookout.IsDue())
            return false;
        var next = await _position.LookAsync(cancellationToken).ConfigureAwait(false);
        if (next == NextInLine.Nobody)
            _lookout.SawNobody();
        return next == NextInLine.Another;
    }

    /// <summary>Until the key is free, or has a write of this contender that arrived late.</summary>
    private async Task UntilClaimableAsync(IAsyncEnumerable<KvEntry?> watch)
    {
        await foreach (var entry in watch.ConfigureAwait(false))
        {
            if (entry is null || _record.IsMine(entry))
                return;
            _position.Saw(entry);
        }
    }

    private async Task WithdrawAsync()
    {
        // The caller has had the claim's failure, or has cancelled it. The cleanup logs its own.
        await _claim.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _cleanup.FreeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The positions of a client that does not wait, but tries again. Its tries for a key share one.</summary>
    private sealed class KeptPositions
    {
        private static readonly ConditionalWeakTable<Ring, KeptPositions> OfClients = new();

        private readonly Recent<string, QueuePosition> _positions = new(WaitHistory.LongestAbsence);
        private readonly Lock _gate = new();

        public static QueuePosition Resume(Ring ring, string key, QueuePosition fallback)
        {
            var kept = Of(ring);
            lock (kept._gate)
                return kept._positions.Use(key, fallback, ring.Clock.Now);
        }

        public static void Forget(Ring ring, string key)
        {
            var kept = Of(ring);
            lock (kept._gate)
                kept._positions.Forget(key);
        }

        private static KeptPositions Of(Ring ring) => OfClients.GetValue(ring, _ => new KeptPositions());
    }
}
