namespace Akka.Kv.Client.Batches;

/// <summary>
/// Sends operations that fit one request by default, and again those that may be repeated. A node with lower limits
/// gets them in halves. The deadline starts anew whenever an operation is served, and after a refusal if another
/// chunk was served meanwhile.
/// </summary>
internal sealed class BatchChunk(Ring ring, string quorum, List<BatchSlot> slots, BatchProgress progress)
{
    private static readonly TimeSpan PauseWhenBusy = TimeSpan.FromSeconds(1);

    private int _limit = slots.Count;
    private int _seenProgress = progress.Served;

    /// <returns>Null if every slot has its result; else why the others have none.</returns>
    public async Task<KvException?> RunAsync(CancellationToken cancellationToken)
    {
        var call = new Call(ring, ring.NewDeadline(), key: null, cancellationToken);
        Failure? last = null;
        while (slots.Where(slot => slot.Result is null).Take(_limit).ToList() is [_, ..] sent)
        {
            if (await call.AttemptAsync(node => RequestFor(node, sent), answer => Read(answer, sent))
                .ConfigureAwait(false) is not var (node, (results, failure)))
                return call.Unavailable(last);
            if (failure is { Status: HttpStatusCode.RequestEntityTooLarge } && sent.Count > 1)
            {
                _limit = (sent.Count + 1) / 2;
                continue;
            }

            if (failure is { Kind: FailureKind.Refused, Status: not HttpStatusCode.RequestEntityTooLarge })
                return failure.AsRefusal();
            if (failure is null)
                failure = Apply(sent, results);
            else
                sent.ForEach(slot => slot.Failed(failure));
            if (HasProgressed(sent, failure))
                call.RenewDeadline();
            if (failure is { Kind: not FailureKind.Refused })
                call.Failed(node, last = failure);
        }

        return null;
    }

    private bool HasProgressed(List<BatchSlot> sent, Failure? failure)
    {
        if (sent.Exists(slot => slot.Result is { Error: null or KvRefusedException }))
            progress.Advance();
        else if (failure is not { IsBusy: true } || progress.Served == _seenProgress)
            return false;
        _seenProgress = progress.Served;
        return true;
    }

    private Request RequestFor(Node node, List<BatchSlot> sent) =>
        new(HttpMethod.Post, $"/v0/batch?{quorum.TrimStart('&')}")
        {
            Body = BatchFormat.Write([.. sent.Select(slot => slot.Operation)]),
            IsJson = true,
            NotAfter = BatchExpiry.For(node, ring.Timeouts.Attempt, ring.Clock.Provider),
        };

    private Attempt<KvResult?>[] Read(Answer answer, List<BatchSlot> sent)
    {
        BatchExpiry.ReadClock(answer, ring.Clock.Provider);
        if (answer.MayBeOfRepeat)
            sent.ForEach(slot => slot.Doubt(Failure.OfPossibleRepeat(answer.Node, answer.Status)));
        return BatchFormat.Read(answer, sent.ConvertAll(slot => slot.Operation));
    }

    /// <returns>A failure for which the node is to get a pause, if there is one.</returns>
    private Failure? Apply(List<BatchSlot> sent, Attempt<KvResult?>[] results)
    {
        var served = results.Count(result => result.Value is not null);
        Failure? pausing = null;
        foreach (var (slot, (result, failure)) in sent.Zip(results))
        {
            if (failure is null)
            {
                slot.Complete(result!);
            }
            else if (failure.ProblemType == "results-too-large" && sent.Count > 1)
            {
                _limit = Math.Clamp(served, 1, sent.Count - 1);
            }
            else
            {
                slot.Failed(failure);
                if (failure.Status == HttpStatusCode.ServiceUnavailable)
                    pausing = failure with { RetryAfter = PauseWhenBusy };
                else if (failure.Kind != FailureKind.Refused)
                    pausing ??= failure;
            }
        }

        return pausing;
    }
}
