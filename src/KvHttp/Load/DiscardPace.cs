namespace KvHttp.Load;

/// <summary>
/// Kestrel reads and discards a refused body as soon as its route returns. Hundreds at once would starve the admitted
/// requests, so each waits for its turn, after its response is sent.
/// </summary>
internal sealed class DiscardPace(HttpSettings settings)
{
    private readonly Lock _turns = new();
    private TimeSpan _freeAt;

    public async ValueTask RefuseAsync(HttpContext context, ProblemDocument problem)
    {
        await context.RefuseAsync(problem);
        if (context.Request is { ContentLength: > MemoryBudget.SmallValue and var unread, Headers.Expect.Count: 0 })
            await WaitAsync(unread);
    }

    /// <summary>Waits no longer than a request may take: some clients read the response only after sending.</summary>
    private async Task WaitAsync(long bytes)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = settings.TimeProvider.CreateTimer(
            _ => turn.SetResult(), null, Reserve(bytes), Timeout.InfiniteTimeSpan);
        await turn.Task;
    }

    private TimeSpan Reserve(long bytes)
    {
        var now = settings.TimeProvider.GetElapsedTime(0);
        lock (_turns)
        {
            var wait = TimeSpan.FromTicks(Math.Clamp((_freeAt - now).Ticks, 0, settings.DefaultTimeout.Ticks));
            _freeAt = now + wait + TimeSpan.FromSeconds((double)bytes / settings.DiscardRate);
            return wait;
        }
    }
}
