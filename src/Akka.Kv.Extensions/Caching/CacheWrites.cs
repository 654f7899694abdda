namespace Akka.Kv.Extensions.Caching;

/// <summary>Sends Sets and Removes, and sees to it that a failed one leaves no old value to be served.</summary>
/// <remarks>None is cancelled: a write that is abandoned midway could overtake the next.</remarks>
internal sealed partial class CacheWrites(
    IKvClient client, StaleKeys stale, RingClock clock, ClockCheck check, ILogger log)
{
    /// <summary>A limit that is wrong by fewer milliseconds is not worth a second write.</summary>
    private const long ToleratedError = 250;

    private const int MaxCorrections = 3;

    public async Task<WriteOutcome> SendAsync(string key, NewEntry entry)
    {
        if (await TryWriteAsync(key, entry.Stored, entry.Record).ConfigureAwait(false) is not { } error)
            return default;
        var remaining = entry.Record is null || ReachedNoNode(error)
            ? error
            : await TryWriteAsync(key, null, null).ConfigureAwait(false);
        if (remaining is not null)
        {
            stale.Add(key);
            LogNotRemoved(log, remaining.Message);
        }

        return new(error, IsRemoved: remaining is null);
    }

    // Without the key, which may be a session's.
    [LoggerMessage(4104, LogLevel.Warning,
        "An outdated cache entry could not be removed. It is a miss in this process, but others may serve it until it "
        + "is written again or expires. {Failure}")]
    private static partial void LogNotRemoved(ILogger log, string failure);

    [LoggerMessage(4106, LogLevel.Warning,
        "A cache entry was stored, but its absolute expiration may be off by {Milliseconds} ms. "
        + "Set this machine's clock. {Failure}")]
    private static partial void LogNotCorrected(ILogger log, long milliseconds, string failure);

    /// <summary>A removal would only double the wait.</summary>
    private static bool ReachedNoNode(Exception error) =>
        error is KvUnavailableException { StatusCode: null, InnerException: not null };

    /// <returns>Null, or why it failed.</returns>
    private async Task<Exception?> TryWriteAsync(string key, byte[]? stored, CacheRecord? record)
    {
        try
        {
            var sentAt = clock.Elapsed;
            if (await WriteAsync(key, stored, record).ConfigureAwait(false) is { } version)
            {
                clock.Confirm(version, sentAt);
                if (record is { Lifetime.HasLimit: true })
                    await CorrectLeadAsync(key, record, version).ConfigureAwait(false);
            }

            stale.Remove(key);
            return null;
        }
        // Any type: a decorator throws its own.
        catch (Exception e)
        {
            return e;
        }
    }

    /// <summary>The first Sets on a machine whose clock is wrong have stored a wrong guess.</summary>
    private async Task CorrectLeadAsync(string key, CacheRecord record, KvVersion version)
    {
        await check.RunIfDueAsync(version).ConfigureAwait(false);
        var error = Math.Abs(record.SkewAt(clock.Lead) ?? 0);
        if (error <= ToleratedError)
            return;
        try
        {
            if (!await TryRewriteAsync(key, record, version).ConfigureAwait(false))
                LogNotCorrected(log, error, "Other instances kept renewing the entry.");
        }
        // Any type: a decorator throws its own. The Set has succeeded, so no removal may follow.
        catch (Exception e)
        {
            LogNotCorrected(log, error, e.Message);
        }
    }

    /// <summary>Others can see the entry already, so it is replaced only while it is still that of this Set.</summary>
    /// <returns>False if the wrong guess is still stored.</returns>
    private async Task<bool> TryRewriteAsync(string key, CacheRecord record, KvVersion version)
    {
        for (var attempt = 0; attempt < MaxCorrections; attempt++)
        {
            var corrected = record.WithLead(clock.Lead) with { Lifetime = record.Lifetime.RenewedAt(clock.Now) };
            var ttl = corrected.Lifetime.TtlAt(clock.Now);
            var result = await client.TryPutAsync(key, corrected.ToBytes(), KvCondition.Version(version), ttl)
                .ConfigureAwait(false);
            if (result.IsApplied || await client.GetOrFailFastAsync(key).ConfigureAwait(false) is not { } entry)
                return true;
            if (CacheRecord.Parse(entry.Value) is not { } renewed || renewed.SetId != record.SetId)
                return true;
            record = renewed;
            version = entry.Version;
        }

        return false;
    }

    private async Task<KvVersion?> WriteAsync(string key, byte[]? stored, CacheRecord? record)
    {
        var timely = stored is null
            ? client.TryDeleteAsync(key, KvCondition.Timely)
            : client.TryPutAsync(key, stored, KvCondition.Timely, record?.Lifetime.TtlAt(clock.Now));
        return await timely.ConfigureAwait(false) is { IsApplied: true } result
            ? result.Version
            : await new ReadThenWrite(client, key, record, clock).RunAsync().ConfigureAwait(false);
    }
}
