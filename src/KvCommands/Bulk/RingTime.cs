using Akka.Kv.Client.Batches;

namespace KvCommands.Bulk;

/// <summary>
/// Tells the time by which the ring judges expiry, which may be far from any wall clock. It runs on monotonically from
/// the last reading. Without a reading it shows this machine's clock. Timers and timestamps are this machine's.
/// </summary>
internal sealed class RingTime(KvClient client, TimeProvider machine) : TimeProvider
{
    /// <summary>Ring time may run 0.1 % slow, which is 10 ms in this time. It may also jump.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PauseInJump = TimeSpan.FromSeconds(1);

    private volatile Reading? _last;

    /// <summary>Whether it tells <see cref="ToldTime.Held"/> instead, which is for what cannot be undone.</summary>
    public bool IsHeld { get; init; }

    /// <summary>False before the first reading, and for releases whose ring time never leads their clocks.</summary>
    public bool IsKnown => _last?.Time is not null;

    /// <summary>How far ring time is ahead of this machine's clock.</summary>
    public TimeSpan Lead => GetUtcNow() - machine.GetUtcNow();

    public override long TimestampFrequency => machine.TimestampFrequency;

    /// <summary>Asks the ring, unless the last reading is recent. It ignores a jump that may still be undone.</summary>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public Task RefreshAsync() => TryRefreshAsync();

    /// <summary>Like <see cref="RefreshAsync"/>, but waits until such a jump has lasted or is undone.</summary>
    /// <param name="onWait">Is called once if there is one.</param>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task AwaitReadingAsync(Action onWait)
    {
        if (await TryRefreshAsync())
            return;
        using var pause = new PeriodicTimer(PauseInJump, machine);
        onWait();
        do
        {
            await pause.WaitForNextTickAsync();
        }
        while (!await TryRefreshAsync());
    }

    public override DateTimeOffset GetUtcNow() =>
        _last is { Time: { } time } last ? time + machine.GetElapsedTime(last.TakenAt) : machine.GetUtcNow();

    public override long GetTimestamp() => machine.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        machine.CreateTimer(callback, state, dueTime, period);

    private async Task<bool> TryRefreshAsync()
    {
        if (_last is { } last && machine.GetElapsedTime(last.TakenAt) < MaxAge)
            return true;
        var told = await TimeInquiry.AskAsync(client.Ring);
        if (!IsHeld && told is { IsJumpHeld: true })
            return false;
        _last = new(IsHeld ? told?.Held : told?.Now, machine.GetTimestamp());
        return true;
    }

    private sealed record Reading(DateTimeOffset? Time, long TakenAt);
}
