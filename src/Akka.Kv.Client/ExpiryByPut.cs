namespace Akka.Kv.Client;

/// <summary>An expiry change through the members that every <see cref="IKvClient"/> has.</summary>
internal static class ExpiryByPut
{
    private const int MaxAttempts = 20;

    public static async Task<KvWriteResult> RunAsync(
        IKvClient client, string key, TimeSpan? ttl, KvCondition? condition, CancellationToken cancellationToken)
    {
        for (var attempts = 0; attempts < MaxAttempts; attempts++)
        {
            var entry = await client.GetAsync(key, cancellationToken).ConfigureAwait(false);
            if (entry is null || condition?.IsMetBy(entry) == false)
                return new(false, entry?.Version);
            var result = await client
                .TryPutAsync(key, entry.Value, KvCondition.Unchanged(entry), ttl, cancellationToken)
                .ConfigureAwait(false);
            if (result.IsApplied)
                return result;
        }

        throw new KvUnavailableException(
            $"Other writers changed the key before each of {MaxAttempts} attempts. Nothing was written.");
    }
}
