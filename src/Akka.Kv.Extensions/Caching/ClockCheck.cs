namespace Akka.Kv.Extensions.Caching;

/// <summary>Asks for the ring's time where no write has told it, by reading back the expiry of a small value.</summary>
/// <remarks>Every node and every decorator of the client can answer that. Callers share one question.</remarks>
internal sealed partial class ClockCheck(IKvClient client, string key, RingClock clock, ILogger log)
{
    /// <summary>Milliseconds between two questions, should the first be of no use.</summary>
    private const long Rest = 10_000;

    private static readonly TimeSpan Ttl = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private Lazy<Task>? _running;
    private long _restsUntil;

    /// <param name="seen">Any version from the store.</param>
    public bool IsDue(KvVersion seen) =>
        RingClock.HasTime(seen) && !clock.IsChecked && clock.Elapsed >= Volatile.Read(ref _restsUntil);

    /// <returns>A task that logs a failure instead of throwing it.</returns>
    public Task RunIfDueAsync(KvVersion seen)
    {
        if (!IsDue(seen))
            return Task.CompletedTask;
        Lazy<Task> question;
        lock (_gate)
            question = _running ??= new(AskAsync);
        return question.Value;
    }

    [LoggerMessage(4105, LogLevel.Warning,
        "The cache could not read the ring's time, and uses this machine's clock until it can. {Failure}")]
    private static partial void LogNotChecked(ILogger log, string failure);

    private async Task AskAsync()
    {
        try
        {
            // If another instance writes in between, its expiry does as well.
            var sentAt = clock.Elapsed;
            await client.PutAsync(key, CacheRecord.Placeholder, Ttl).ConfigureAwait(false);
            if (await client.GetOrFailFastAsync(key).ConfigureAwait(false) is { ExpiresAt: { } end })
                clock.Correct(end, Ttl, sentAt);
        }
        // Any type: a decorator throws its own.
        catch (Exception e)
        {
            LogNotChecked(log, e.Message);
        }

        Volatile.Write(ref _restsUntil, clock.Elapsed + Rest);
        lock (_gate)
            _running = null;
    }
}
