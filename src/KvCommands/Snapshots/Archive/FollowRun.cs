namespace KvCommands.Snapshots.Archive;

/// <summary>What a running <see cref="Follower"/> and its recordings tell each other.</summary>
/// <param name="Stopping">Completes when the follower needs a last point, with all writes so far.</param>
/// <param name="LastPoint">Gets the time of that point.</param>
/// <param name="Stop">Ends all work at once.</param>
internal sealed record FollowRun(
    LagAlarm Lag, Task Stopping, TaskCompletionSource<DateTimeOffset> LastPoint, CancellationToken Stop);
