namespace KvHttp.Load;

/// <summary>
/// Kestrel reads and discards a refused body as soon as its route returns. Hundreds at once would starve the admitted
/// requests, so each waits for its turn. Its response waits too, or the client would send its next request on a
/// connection that nobody reads, and that request would miss its deadline.
/// </summary>
internal sealed class DiscardPace(HttpSettings settings)
{
    private readonly Lock _turns = new();
    private TimeSpan _freeAt;

    /// <param name="timeout">The request's. It is refused within half of that, or of the default.</param>
    public async ValueTask RefuseAsync(HttpContext context, ProblemDocument problem, TimeSpan? timeout = null)
    {
        if (context.Request is { ContentLength: > MemoryBudget.SmallValue and var unread, Headers.Expect.Count: 0 })
        {
            var maxWait = (timeout < settings.DefaultTimeout ? timeout.Value : settings.DefaultTimeout) / 2;
            var waited = settings.TimeProvider.GetElapsedTime(Exchange.Of(context).BeganAt);
            if (Reserve(unread, maxWait - waited) is { TotalMilliseconds: >= 1 } wait)
            {
                using var timer = new PeriodicTimer(wait, settings.TimeProvider);
                await timer.WaitForNextTickAsync();
                Exchange.Of(context).Trail.AddAdmission(wait);
            }
        }

        await context.RefuseAsync(problem);
    }

    private TimeSpan Reserve(long bytes, TimeSpan maxWait)
    {
        var now = settings.TimeProvider.GetElapsedTime(0);
        lock (_turns)
        {
            var wait = Math.Clamp((_freeAt - now).Ticks, 0, settings.DefaultTimeout.Ticks / 2);
            _freeAt = now + TimeSpan.FromTicks(wait) + TimeSpan.FromSeconds((double)bytes / settings.DiscardRate);
            return TimeSpan.FromTicks(Math.Clamp(maxWait.Ticks, 0, wait));
        }
    }
}
