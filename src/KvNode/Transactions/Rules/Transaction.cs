using KvMessages.Client;

namespace KvNode.Transactions.Rules;

/// <summary>
/// One transaction: a series of <see cref="TransactionAttempt"/>s, until one has an answer or time is up.
/// docs/design/transactions.md has the rules and their reasons.
/// </summary>
internal sealed class Transaction(TransactionRequest request, IProcedureHost host)
{
    /// <summary>A step's timeout is rounded down, and its timer may be early.</summary>
    private static readonly TimeSpan LastMoment = TimeSpan.FromMilliseconds(5);

    /// <param name="answer">Is called once, by the deadline. The task ends later, when the slot is free.</param>
    public async Task RunAsync(Action<ClientReply> answer)
    {
        var until = host.Now + request.Timeout;
        // A clock that gives no version refuses the ballots too, and says why.
        var age = host.Clock.TryNext(out var version) ? version : new Version(ulong.MaxValue);
        var (cleanups, history) = (new List<Task>(), "");
        for (var retries = 0; ; retries++)
        {
            // Busy writers would otherwise starve a transaction that reads their keys.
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

    /// <param name="history">What a failure says of the earlier attempts.</param>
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

        // The last step has had only what was left, and blames its replicas for that.
        string Context() =>
            (until - host.Now < LastMoment ? "the timeout passed while " : "") + attempt.Doing + history;
    }
}
