using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client;

/// <summary>Read, change, and write if nobody else has; again until that succeeds.</summary>
internal sealed class Update(Ring ring, string key, Func<KvEntry?, byte[]?> change, TimeSpan? ttl)
{
    private readonly EntityRequests _requests = new(ring, quorum: "");

    public async Task<KvEntry?> RunAsync(CancellationToken cancellationToken)
    {
        var until = ring.NewDeadline().At;
        for (var conflicts = 1; ; conflicts++)
        {
            // Each request has its whole time. One that the update's deadline cut short would have no outcome.
            var current = await _requests.GetAsync(key, ring.NewDeadline(), cancellationToken).ConfigureAwait(false);
            var (condition, life) = (KvCondition.Unchanged(current), ttl ?? LifeLeftOf(current));
            var value = change(current);
            if (value is null && current is null)
                return null;
            var result = await (value is null
                ? _requests.DeleteAsync(key, condition, ring.NewDeadline(), cancellationToken)
                : _requests.PutAsync(key, value, condition, life, ring.NewDeadline(), cancellationToken))
                .ConfigureAwait(false);
            if (result.IsApplied)
                return value is null ? null : new(key, value, result.Version!.Value, ExpiryAfter(life));
            if (ring.Clock.Now >= until)
            {
                throw new KvUnavailableException(
                    $"Other writers changed the key before each of {conflicts} attempts. Nothing was written.");
            }

            await ring.PauseAsync(Backoff.AfterConflicts(conflicts), cancellationToken).ConfigureAwait(false);
        }
    }

    private TimeSpan? LifeLeftOf(KvEntry? entry) => entry?.ExpiresAt - ring.Clock.Provider.GetUtcNow() is { } left
        ? TimeSpan.FromTicks(Math.Max(left.Ticks, 1))
        : null;

    private DateTimeOffset? ExpiryAfter(TimeSpan? life) => Expiry.FromUnixMilliseconds(
        ring.Clock.Provider.GetUtcNow().ToUnixTimeMilliseconds() + Expiry.ToMilliseconds(life));
}
