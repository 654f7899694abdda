using Akka.Actor;

namespace KvSimulation.Listening;

/// <summary>
/// One question on its way through admission. If no reply comes, its turn ends on a timer, as in the real listener.
/// The client does not hear of that timer, which would hide a silent coordinator from the checks.
/// </summary>
internal sealed class FrontCall(IActorRef whom, TimeProvider time)
{
    private Task<ClientReply>? _overdue;

    public async ValueTask<ClientReply> AskAsync(object question, TimeSpan limit)
    {
        var reply = whom.Ask<ClientReply>(question, Timeout.InfiniteTimeSpan);
        await ((Task)reply).WaitAsync(limit, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (reply.IsCompletedSuccessfully)
            return await reply;
        _overdue = reply;
        return new NotEnoughReplicas(1, 0, 1, OutcomeUnknown: true, "the request was not answered in time");
    }

    /// <param name="admitted">The admission's work, which calls <see cref="AskAsync"/> unless it refuses.</param>
    public async Task<ClientReply> ReplyAsync(ValueTask<ClientReply> admitted)
    {
        try
        {
            var reply = await admitted;
            if (_overdue is null)
                return reply;
        }
        catch (Exception error)
        {
            UnexpectedErrors.Add($"the admission has failed: {error}");
            throw;
        }

        return await _overdue;
    }
}
