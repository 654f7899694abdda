using System.Collections.Concurrent;
using System.Net;

namespace Akka.Kv.Extensions.Caching;

/// <summary>Extends sliding entries, each on the condition that it is still the one that was read.</summary>
/// <remarks>The readers of one version share one write, so none of them may cancel it.</remarks>
internal sealed partial class Renewals(IKvClient client, ILogger log)
{
    /// <summary>For so many milliseconds, whole entries are sent after an expiry change was of no use.</summary>
    private const long PutsFor = 10 * 60 * 1000;

    private readonly ConcurrentDictionary<(string Key, KvVersion Version), Lazy<Task>> _running = new();
    private volatile StoreClock? _store;
    private long _putsUntil;

    /// <returns>A task whose failure is logged already.</returns>
    public Task RenewAsync(string key, KvEntry entry, CacheRecord record, long now) =>
        (_store?.Update(record.Lifetime, entry.ExpiresAt, now) ?? record.Lifetime).NeedsRenewal(now)
            ? _running.GetOrAdd((key, entry.Version), _ => new(() => WriteAsync(key, entry.Version, record, now))).Value
            : Task.CompletedTask;

    // Without the key, which may be a session's.
    [LoggerMessage(4101, LogLevel.Warning,
        "A cache entry could not be renewed. Its next access tries again. {Failure}")]
    private static partial void LogNotRenewed(ILogger log, string failure);

    /// <summary>By older nodes, by a proxy that allows no PATCH, or by a substitute for the client.</summary>
    private static bool IsUnsupported(Exception error) => error is NotSupportedException or NotImplementedException
        or KvRefusedException { StatusCode: HttpStatusCode.BadRequest or HttpStatusCode.MethodNotAllowed }
        or KvUnavailableException { StatusCode: >= HttpStatusCode.BadRequest and <= HttpStatusCode.MethodNotAllowed }
        or KvUnavailableException { StatusCode: HttpStatusCode.NotImplemented };

    /// <returns>False if the whole entry has to be sent.</returns>
    private async Task<bool> TryExtendAsync(string key, KvCondition unchanged, Lifetime renewed, long now)
    {
        // The last renewal goes into the record: an estimate could fall short of the limit again and again.
        if (renewed.KeptUntil == renewed.Limit || now < Volatile.Read(ref _putsUntil))
            return false;
        try
        {
            var result = await client.TryExpireAsync(key, renewed.TtlAt(now), unchanged).ConfigureAwait(false);
            if (result.ExpiresAt is { } end)
                _store = new(end.ToUnixTimeMilliseconds() - renewed.KeptUntil, now);
            // A client that tells no expiry would have to renew at every access.
            if (result is { IsApplied: true, ExpiresAt: null })
                Volatile.Write(ref _putsUntil, now + PutsFor);
            return true;
        }
        catch (Exception e) when (IsUnsupported(e))
        {
            Volatile.Write(ref _putsUntil, now + PutsFor);
            return false;
        }
    }

    private async Task WriteAsync(string key, KvVersion version, CacheRecord record, long now)
    {
        try
        {
            // If the condition fails, the entry is already renewed, replaced or gone.
            var (renewed, unchanged) = (record.Lifetime.RenewedAt(now), KvCondition.Version(version));
            if (await TryExtendAsync(key, unchanged, renewed, now).ConfigureAwait(false))
                return;
            var bytes = (record with { Lifetime = renewed }).ToBytes();
            await client.TryPutAsync(key, bytes, unchanged, renewed.TtlAt(now)).ConfigureAwait(false);
        }
        // Any type: a decorator throws its own.
        catch (Exception e)
        {
            LogNotRenewed(log, e.Message);
            throw;
        }
        finally
        {
            _running.TryRemove((key, version), out _);
        }
    }

    /// <summary>How the ring's clock stood to the application's at a renewal. Times are Unix milliseconds.</summary>
    /// <remarks>
    /// A renewal that sends no value leaves the record's <see cref="Lifetime.KeptUntil"/> behind. Only the entry's
    /// expiry then tells how long it is kept. That is by the ring's clock, which may differ from the application's.
    /// </remarks>
    /// <param name="Lead">Of the ring's clock. It includes the request's way, so entries seem to end early.</param>
    /// <param name="At">When it was measured, by the application's clock.</param>
    private sealed record StoreClock(long Lead, long At)
    {
        /// <summary>
        /// The lifetime with what the entry's expiry adds to it. A measurement holds for one window: one that a clock's
        /// jump has spoilt could otherwise prevent the very renewals that would correct it.
        /// </summary>
        public Lifetime Update(Lifetime stored, DateTimeOffset? expiresAt, long now) =>
            expiresAt is { } end && now >= At && now - At <= stored.Window
                ? stored with { KeptUntil = Math.Max(stored.KeptUntil, end.ToUnixTimeMilliseconds() - Lead) }
                : stored;
    }
}
