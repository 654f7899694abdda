using System.Net;

namespace KvCommands.Snapshots;

/// <summary>What a save or a restore finds out about the ring before it moves an entry.</summary>
/// <param name="timeout">How long to ask again for an answer that is missing.</param>
internal sealed class RingChecks(KvClient client, RingProbe probe, TimeSpan timeout, TimeProvider time)
{
    private static readonly TimeSpan MaxClockWait = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <returns>Null if no key has the prefix.</returns>
    /// <exception cref="KvException">The ring cannot be reached, or denies the prefix.</exception>
    public async Task<string?> FirstKeyAsync(string prefix)
    {
        await using var keys = client.ListKeysOfAllNodesAsync(prefix).GetAsyncEnumerator();
        return await keys.MoveNextAsync() ? keys.Current.Key : null;
    }

    /// <returns>Null if none of the keys has a value.</returns>
    /// <exception cref="KvException">The ring cannot be reached, or denies a key.</exception>
    public async Task<string?> FirstKeyAsync(KeySet keys)
    {
        await using var entries = CurrentValues.ReadAsync(client, keys.Sorted).GetAsyncEnumerator();
        return await entries.MoveNextAsync() ? entries.Current.Key : null;
    }

    /// <returns>Null if the ring has none yet. A new ring draws it once all its members have started.</returns>
    public async Task<string?> IdentityAsync()
    {
        var answers = await AskUntilAsync(answer => answer.Identity is not null || IsDenied(answer));
        if (answers.Any(answer => answer.Status == HttpStatusCode.OK))
            return answers.Select(answer => answer.Identity).FirstOrDefault(identity => identity is not null);
        throw answers.Any(IsDenied)
            ? new CommandFailure(
                ExitCode.AccessDenied,
                "The API key lacks the role monitor, which a save needs to record the ring's identity. "
                + "Use a key that was created with --read and --monitor.")
            : Unanswered("the ring's identity");

        static bool IsDenied(NodeAnswer answer) =>
            answer.Status is HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized;
    }

    /// <summary>Waits until new versions are later than <paramref name="lastWrite"/>, so fencing tokens rise.</summary>
    /// <exception cref="CommandFailure">A node's clock is too far behind.</exception>
    public async Task WaitForClocksAsync(DateTimeOffset lastWrite, Action<string> note)
    {
        var lag = await CheckClocksAsync(lastWrite);
        if (lag < TimeSpan.Zero)
            return;
        var wait = lag + Pause;
        note($"Waiting {Math.Ceiling(wait.TotalSeconds)} s for the ring's clock to pass the snapshot's last write.");
        await PauseAsync(wait);
    }

    /// <returns>How far the slowest clock is behind <paramref name="lastWrite"/>.</returns>
    /// <exception cref="CommandFailure">That is too long to wait.</exception>
    public async Task<TimeSpan> CheckClocksAsync(DateTimeOffset lastWrite)
    {
        var answers = await AskUntilAsync(answer => answer.Date is not null);
        if (answers.Where(answer => answer.Date is not null).MinBy(answer => answer.Date)
            is not { Date: { } date, Node: var node })
            throw Unanswered("its time");
        var lag = lastWrite - date;
        if (lag > MaxClockWait)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The snapshot has a write from {Cells.Time(lastWrite)}, but the clock of {RingFingerprint.Show(node)} "
                + $"shows {Cells.Time(date)}. Versions and fencing tokens would go backwards. Correct the clock, or "
                + "restore after that time.");
        }

        return lag;
    }

    /// <summary>The client takes any URL for any request, so it would mix the entries of two rings.</summary>
    private static void RequireOneRing(IEnumerable<NodeAnswer> answers)
    {
        if (answers.Where(answer => answer.Identity is not null).DistinctBy(answer => answer.Identity).ToList()
            is [var one, var other, ..])
        {
            throw CommandFailure.Usage(
                $"{RingFingerprint.Show(one.Node)} belongs to the ring {one.Identity}, but "
                + $"{RingFingerprint.Show(other.Node)} to the ring {other.Identity}. Name the nodes of one ring.");
        }
    }

    private async Task<IReadOnlyList<NodeAnswer>> AskUntilAsync(Func<NodeAnswer, bool> suffices)
    {
        var start = time.GetTimestamp();
        while (true)
        {
            var answers = await probe.AskAllAsync();
            RequireOneRing(answers);
            if (answers.Any(suffices) || time.GetElapsedTime(start) >= timeout)
                return answers;
            await PauseAsync(Pause);
        }
    }

    private async Task PauseAsync(TimeSpan length)
    {
        using var timer = new PeriodicTimer(length, time);
        await timer.WaitForNextTickAsync();
    }

    private CommandFailure Unanswered(string what) => new(
        ExitCode.Unreachable,
        $"No node reported {what} within {timeout.TotalSeconds:0.###} s. "
        + "Check that /v0/cluster can be reached, or raise --timeout.");
}
