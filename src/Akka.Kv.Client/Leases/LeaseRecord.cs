using System.Security.Cryptography;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client.Leases;

/// <summary>
/// One contender's entry under a lease's key. Its value is unique, so after a write without outcome a read tells
/// whether the key is this contender's. Only a confirmed write counts as holding it. One call at a time.
/// </summary>
internal sealed class LeaseRecord(Ring ring, string key, KvLeaseOptions options)
{
    private readonly EntityRequests _requests = new(ring, quorum: "");

    private readonly byte[] _value = Utf8.Strict.GetBytes(
        $"{options.Owner ?? $"{Environment.MachineName}:{Environment.ProcessId}"} "
        + RandomNumberGenerator.GetHexString(32, lowercase: true));

    private KvVersion? _version;

    public string Key => key;

    /// <summary>Writes the entry if the key is free, or still has it.</summary>
    /// <returns>Null if the key is another's, or if a renewal finds it gone.</returns>
    public async Task<Grant?> ClaimAsync(bool isRenewal, TimeSpan until, CancellationToken cancellationToken)
    {
        var deadline = DeadlineAt(until);
        while (true)
        {
            var startedAt = ring.Clock.Now;
            if (await WriteAsync(_value, deadline, cancellationToken).ConfigureAwait(false) is { } version)
            {
                _version = version;
                if (ring.Clock.Now < startedAt + options.Validity)
                    return new(version, startedAt);
                continue;
            }

            var entry = await _requests.GetAsync(key, deadline, cancellationToken).ConfigureAwait(false);
            _version = IsMine(entry) ? entry!.Version : null;
            if (_version is null && (entry is not null || isRenewal))
                return null;
        }
    }

    /// <summary>Deletes the entry, and never a successor's.</summary>
    public async Task RemoveAsync(CancellationToken cancellationToken)
    {
        var deadline = DeadlineAt(ring.Clock.Now + Min(ring.Timeouts.Call, options.Duration));
        while (_version is not null)
        {
            var entry = await WriteAsync(null, deadline, cancellationToken).ConfigureAwait(false) is null
                ? await _requests.GetAsync(key, deadline, cancellationToken).ConfigureAwait(false)
                : null;
            _version = IsMine(entry) ? entry!.Version : null;
        }
    }

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;

    private bool IsMine(KvEntry? entry) => entry is not null && entry.Value.AsSpan().SequenceEqual(_value);

    /// <summary>A renewal has time for two nodes that hang, and then for one that answers.</summary>
    private Deadline DeadlineAt(TimeSpan until) =>
        new(until, Min(ring.Timeouts.Attempt, (options.Validity - options.Interval) / 3));

    /// <returns>Null if the write was not applied, or if that is unknown.</returns>
    private async Task<KvVersion?> WriteAsync(byte[]? value, Deadline deadline, CancellationToken cancellationToken)
    {
        var condition = _version is { } version ? KvCondition.Version(version) : KvCondition.Absent;
        try
        {
            var result = value is null
                ? await _requests.DeleteAsync(key, condition, deadline, cancellationToken).ConfigureAwait(false)
                : await _requests.PutAsync(key, value, condition, options.Duration, deadline, cancellationToken)
                    .ConfigureAwait(false);
            return result.IsApplied ? result.Version : null;
        }
        catch (KvOutcomeUnknownException)
        {
            await ring.PauseAsync(Backoff.AfterFailures(1), cancellationToken).ConfigureAwait(false);
            return null;
        }
    }
}

/// <param name="StartedAt">Before the write was sent, and so before any node began to count its ttl.</param>
internal readonly record struct Grant(KvVersion Version, TimeSpan StartedAt);
