namespace KvNode.Transactions.Rules;

/// <summary>
/// One transaction: a series of <see cref="TransactionAttempt"/>s, until one has an answer or time is up.
/// docs/design/transactions.md has the rules and their reasons.
/// </summary>
internal sealed class Transaction(TransactionRequest request, IProcedureHost host)
{
    /// <summary>
    /// With less time left than this, a failure is explained as a timeout. A step can time out just before the
    /// deadline, since its timeout is rounded down and its timer may fire early.
    /// </summary>
    private static readonly TimeSpan LastMoment = TimeSpan.FromMilliseconds(5);

    /// <param name="answer">Is called once, by the deadline. The task ends later, when the slot is free.</param>
    public async Task RunAsync(Action<ClientReply> answer)
    {
        var until = host.Now + request.Timeout;
        // If the clock gives no version, any age will do: the ballots fail for the same reason, and report it.
        var age = host.Clock.TryNext(out var version) ? version : new Version(ulong.MaxValue);
        var (cleanups, history) = (new List<Task>(), "");
        for (var retries = 0; ; retries++)
        {
            // A retry also writes intents on the keys that it only reads, or busy writers would starve it.
            var locksReads = retries > 0 && host.AllowsIntents;
            var attempt = new TransactionAttempt(request, new Registers(host, until), age, locksReads);
            var reply = await TryAsync(attempt, history, until);
            if (reply is not null)
                answer(reply);
            cleanups.Add(attempt.CleanUpAsync(Registers.ForCleanup(host, request.Timeout)));
            if (reply is not null)
                break;
            host.Count(TransactionEvent.Retry);
            history = $", in attempt {retries + 2} after " + (attempt.HasOutlastedGrace
                ? "reads that took over half of kv.tombstones.gc-grace (raise it)"
                : "conflicts with other requests");
            if (!cleanups[^1].IsCompleted && until - host.Now is var left && left > TimeSpan.Zero)
                await Task.WhenAny(cleanups[^1], host.PauseAsync(left));
        }

        await Task.WhenAll(cleanups);
    }

    /// <param name="history">The words about the earlier attempts that go into a failure's message.</param>
    private async Task<ClientReply?> TryAsync(TransactionAttempt attempt, string history, TimeSpan until)
    {
        try
        {
            return await attempt.RunAsync();
        }
        catch (StepFailedException failure) when (attempt.MayBeCommitted)
        {
            var (needed, from) = host.Quorum;
            var acks = Math.Min(failure.Reply.Acks, needed - 1);
            return new NotEnoughReplicas(
                needed, acks, from, OutcomeUnknown: true, $"{Context()}: {failure.Message}");
        }
        catch (StepFailedException failure)
        {
            return failure.NotApplied(Context());
        }

        // The last step had only the rest of the timeout, yet its message blames the replicas. So name the timeout.
        string Context() =>
            (until - host.Now < LastMoment ? "the timeout passed while " : "") + attempt.Doing + history;
    }
}
