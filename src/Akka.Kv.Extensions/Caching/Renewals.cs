using System.Collections.Concurrent;
using Akka.Kv.Client;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Extensions.Caching;

/// <summary>Extends sliding entries, each on the condition that it is still the one that was read.</summary>
/// <remarks>The readers of one version share one write, so none of them may cancel it.</remarks>
internal sealed partial class Renewals(IKvClient client, ILogger log)
{
    private readonly ConcurrentDictionary<(string Key, KvVersion Version), Lazy<Task>> _running = new();

    /// <returns>A task whose failure is logged already.</returns>
    public Task RenewAsync(string key, KvVersion version, CacheRecord record, long now) =>
        record.Lifetime.NeedsRenewal(now)
            ? _running.GetOrAdd((key, version), _ => new(() => WriteAsync(key, version, record, now))).Value
            : Task.CompletedTask;

    // Without the key, which may be a session's.
    [LoggerMessage(4101, LogLevel.Warning,
        "A cache entry could not be renewed. Its next access tries again. {Failure}")]
    private static partial void LogNotRenewed(ILogger log, string failure);

    private async Task WriteAsync(string key, KvVersion version, CacheRecord record, long now)
    {
        try
        {
            var renewed = record with { Lifetime = record.Lifetime.RenewedAt(now) };
            // If the condition fails, the entry is already renewed, replaced or gone.
            await client.TryPutAsync(key, renewed.ToBytes(), KvCondition.Version(version), renewed.Lifetime.TtlAt(now))
                .ConfigureAwait(false);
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
}
