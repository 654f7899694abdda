using System.Security.Cryptography;

namespace Akka.Kv.Client.Leases;

/// <summary>
/// One contender's entry under a lease's key. Its value is unique, so after a write without outcome a read tells
/// whether the key is this contender's. Only a confirmed write counts as holding it. One call at a time.
/// </summary>
internal sealed class LeaseRecord(Ring ring, string key, KvLeaseOptions options)
{
    /// <summary>How long a proxy or a stalled node is expected to hold a write back.</summary>
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMinutes(2);

    /// <summary>The beginning of all values that this contender writes.</summary>
    private readonly byte[] _identity = Utf8.Strict.GetBytes(
        $"{options.OwnerName} {RandomNumberGenerator.GetHexString(24, lowercase: true)}");

    private uint _edition;
    private KvVersion? _version;

    /// <summary>Writes without outcome that expect a free key: no delete keeps them from applying later.</summary>
    private int _strays;
    private TimeSpan _straysUntil;

    /// <summary>How long the last write of the acquisition took, or any quicker renewal since.</summary>
    private TimeSpan _latency;

    /// <summary>The present claim's writes whose answers did not come in time.</summary>
    private int _lateWrites;

    public string Key => key;

    /// <summary>
    /// What it writes next. No stray has this value, so once a lease has ended its value never comes back to the key,
    /// and its <see cref="IKvLease.Fence"/> never holds again.
    /// </summary>
    public byte[] Value => [.. _identity, .. Utf8.Strict.GetBytes($"{_edition:x8}")];

    /// <summary>The other contender's entry that the last read found, if any.</summary>
    public KvEntry? Rival { get; private set; }

    /// <summary>The last claim found no entry, but the holder of one that has expired may still be at work.</summary>
    public bool HasMetEarlyExpiry { get; private set; }

    /// <summary>Whether the key may have the entry, or may yet get it.</summary>
    public bool MayExist => _version is not null || _strays > 0;

    /// <summary>When all that was written so far will have expired.</summary>
    public TimeSpan GoneBy => ring.Clock.Now + options.Duration + (_strays > 0 ? LongestDelay : TimeSpan.Zero);

    /// <summary>A slow ring gets more than a share, or no write would ever be confirmed. Two writes must fit.</summary>
    public TimeSpan PerAttempt => TimeSpan.Min(
        ring.Timeouts.Attempt, _latency * 2 > Share ? TimeSpan.Min(_latency * 2, options.Validity / 2) : Share);

    /// <summary>A renewal has time for two nodes that hang, and then for one that answers.</summary>
    private TimeSpan Share => (options.Validity - options.Interval) / 3;

    /// <summary>The ring works, since it has stored the entry, and a longer lease would give it more time.</summary>
    private bool IsRingTooSlow => _lateWrites > 1 && _version is not null && PerAttempt < ring.Timeouts.Attempt;

    public bool IsMine(KvEntry? entry) => entry is not null && entry.Value.AsSpan().StartsWith(_identity);

    /// <summary>Writes the entry if the key is free, or still has it.</summary>
    /// <returns>Null if the key is another's, or if a renewal finds it gone.</returns>
    public async Task<Grant?> ClaimAsync(bool isRenewal, TimeSpan until, CancellationToken cancellationToken)
    {
        _lateWrites = 0;
        HasMetEarlyExpiry = false;
        try
        {
            return await WriteUntilSettledAsync(isRenewal, until, cancellationToken).ConfigureAwait(false);
        }
        catch (KvUnavailableException e) when (e.ProblemType == Failure.ExpiredEarly)
        {
            HasMetEarlyExpiry = true;
            return null;
        }
        catch (KvUnavailableException e) when (IsRingTooSlow)
        {
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"The ring answers too slowly for a lease with a ttl of {options.Duration.TotalSeconds} s. Raise it.");
            throw new KvUnavailableException(message, new TimeoutException(e.Message, e));
        }
    }

    /// <summary>Deletes the entry, and never a successor's.</summary>
    /// <param name="via">The contender's client, or its stand-in.</param>
    public async Task RemoveAsync(Ring via, bool isUrgent)
    {
        var deadline = DeadlineAt(via.Clock.Now + TimeSpan.Min(via.Timeouts.Call, options.Duration), isUrgent);
        var haveStraysEnded = ring.Clock.Now > _straysUntil;
        if (_version is null && _strays > 0)
            await ReadAsync(via, deadline, CancellationToken.None).ConfigureAwait(false);
        while (_version is not null)
        {
            if (await WriteAsync(via, null, deadline, CancellationToken.None).ConfigureAwait(false) is null)
                await ReadAsync(via, deadline, CancellationToken.None).ConfigureAwait(false);
            else
                _version = null;
        }

        if (haveStraysEnded)
            _strays = 0;
    }

    private Deadline DeadlineAt(TimeSpan until, bool isUrgent) =>
        new(until, PerAttempt) { IsUrgent = isUrgent, IsOfLease = true };

    private async Task<Grant?> WriteUntilSettledAsync(
        bool isRenewal, TimeSpan until, CancellationToken cancellationToken)
    {
        var deadline = DeadlineAt(until, isUrgent: isRenewal);
        // An acquisition's write runs to its end: only its answer tells that there is an entry to take back.
        var cutsWrite = isRenewal ? cancellationToken : CancellationToken.None;
        for (var hasQueued = !isRenewal; ; hasQueued = false)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var startedAt = ring.Clock.Now;
            var strays = _strays;
            var written = await WriteAsync(ring, Value, deadline, cutsWrite).ConfigureAwait(false);
            var took = ring.Clock.Now - startedAt;
            _latency = isRenewal ? TimeSpan.Min(_latency, took) : took;
            deadline = deadline with { PerAttempt = PerAttempt };
            // The wait behind a burst may have used up the call's time, and most of the lease's.
            if (hasQueued && strays == _strays)
                deadline = DeadlineAt(ring.NewDeadline().At, isUrgent: true);
            if (written is { } version)
            {
                _version = version;
                if (ring.Clock.Now < startedAt + (hasQueued ? options.Validity / 2 : options.Validity))
                    return new(version, startedAt);
                continue;
            }

            if (took > Share)
                _lateWrites++;
            var entry = await ReadAsync(ring, deadline, cancellationToken).ConfigureAwait(false);
            // A renewal that finds a stray has lost the key in between, perhaps to another holder.
            if (isRenewal ? entry is null || !entry.Value.AsSpan().SequenceEqual(Value) : Rival is not null)
                return null;
        }
    }

    private async Task<KvEntry?> ReadAsync(Ring via, Deadline deadline, CancellationToken cancellationToken)
    {
        var entry = await new EntityRequests(via, quorum: "").GetAsync(key, deadline, cancellationToken)
            .ConfigureAwait(false);
        if (IsMine(entry) && _version is null && _strays > 0)
            _strays--;
        _version = IsMine(entry) ? entry!.Version : null;
        Rival = _version is null ? entry : null;
        return entry;
    }

    /// <returns>Null if the write was not applied, or if that is unknown.</returns>
    private async Task<KvVersion?> WriteAsync(
        Ring via, byte[]? value, Deadline deadline, CancellationToken cancellationToken)
    {
        var requests = new EntityRequests(via, quorum: "");
        var condition = _version is { } version ? KvCondition.Version(version) : KvCondition.Absent;
        try
        {
            var result = value is null
                ? await requests.DeleteAsync(key, condition, deadline, cancellationToken).ConfigureAwait(false)
                : await requests.PutAsync(key, value, condition, options.Duration, deadline, cancellationToken)
                    .ConfigureAwait(false);
            return result.IsApplied ? result.Version : null;
        }
        catch (KvOutcomeUnknownException)
        {
            if (_version is null)
            {
                _strays++;
                _straysUntil = ring.Clock.Now + LongestDelay;
                _edition++;
            }

            await ring.PauseAsync(Backoff.AfterFailures(1), cancellationToken).ConfigureAwait(false);
            return null;
        }
    }
}

/// <param name="StartedAt">Before the write was sent, and so before any node began to count its ttl.</param>
internal readonly record struct Grant(KvVersion Version, TimeSpan StartedAt);
