namespace Akka.Kv.Client.Transport.Calls;

/// <summary>Repeats a read and its conditional write after a conflict, with growing pauses.</summary>
/// <param name="timeout">No attempt follows a conflict that comes later. It cuts no attempt short.</param>
/// <param name="subject">What other writers change, for the error.</param>
internal sealed class ConflictRetry(Clock clock, TimeSpan timeout, string subject)
{
    /// <summary>The attempts that the caller has made already.</summary>
    public int Made { get; init; }

    public int? MaxAttempts { get; init; }

    /// <summary>The time so far that does not count towards the timeout.</summary>
    public Func<TimeSpan> Excused { get; init; } = () => TimeSpan.Zero;

    /// <param name="attempt">Is not done after a conflict. Its exceptions end the call.</param>
    /// <exception cref="KvUnavailableException">The time or the attempts are used up.</exception>
    public async Task<T> RunAsync<T>(Func<Task<(bool IsDone, T Result)>> attempt, CancellationToken cancellationToken)
    {
        var until = clock.Now + timeout;
        for (var attempts = Made + 1; ; attempts++)
        {
            var (isDone, result) = await attempt().ConfigureAwait(false);
            if (isDone)
                return result;
            if (clock.Now - Excused() >= until || attempts >= MaxAttempts)
            {
                var all = attempts == 1 ? "the only attempt" : $"each of {attempts} attempts";
                throw new KvUnavailableException($"Other writers changed {subject} during {all}. Nothing was written.");
            }

            await Backoff.PauseAsync(Backoff.AfterConflicts(attempts), clock.Provider, cancellationToken)
                .ConfigureAwait(false);
        }
    }
}
