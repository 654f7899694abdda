namespace Akka.Kv.Client.Batches;

/// <summary>
/// Sends operations that fit one request by default, and again those that may be repeated. A node with lower limits
/// gets them in halves. The deadline starts anew whenever an operation is served, and after a refusal if another
/// chunk was served meanwhile.
/// </summary>
internal sealed class BatchChunk(
    Ring ring, string quorum, List<BatchSlot> slots, BatchProgress progress, Action<FailedRequest> failed)
{
    private static readonly TimeSpan PauseWhenBusy = TimeSpan.FromSeconds(1);

    private int _limit = slots.Count;
    private int _seenProgress = progress.Served;
    private long _assumedOffset;
    private int _lastBodySize;
    private Failure? _lastFailure;

    /// <returns>Null if every slot has its result; else why the others have none.</returns>
    public async Task<KvException?> RunAsync(CancellationToken cancellationToken)
    {
        var call = new Call(ring, ring.NewDeadline(), key: null, cancellationToken);
        while (slots.Exists(slot => slot.Result is null))
        {
            var unanswered = slots.Where(slot => slot.Result is null).Take(_limit).ToList();
            if (await SendAsync(call, unanswered).ConfigureAwait(false) is Stop(var error))
                return error;
        }

        return null;
    }

    private async Task<Step> SendAsync(Call call, List<BatchSlot> sent)
    {
        var size = (int)Math.Min(sent.Sum(slot => BatchFormat.SizeOf(slot.Operation)), int.MaxValue);
        var outcome = await call.AttemptAsync(node => RequestFor(node, sent), answer => Read(answer, sent), size)
            .ConfigureAwait(false);
        if (outcome is null)
            return new Stop(call.Unavailable(_lastFailure));

        var (asked, attempt) = outcome.Value;
        if (attempt.Failure is not null)
            failed(new(sent.Count, size, _lastBodySize, call.LastAttemptTook));
        var isTooLarge = attempt.Failure?.Status == HttpStatusCode.RequestEntityTooLarge;
        if (attempt.Failure is { Kind: FailureKind.Refused } refusal && !isTooLarge)
            return new Stop(refusal.AsRefusal());

        if (isTooLarge && sent.Count > 1)
            _limit = (sent.Count + 1) / 2;
        else
            Record(call, asked, sent, attempt);
        return new GoOn();
    }

    /// <summary>Gives the slots their outcomes, and tells the call of progress and of the node's failure.</summary>
    private void Record(Call call, Node node, List<BatchSlot> sent, Attempt<Attempt<KvResult?>[]> attempt)
    {
        if (attempt.Failure is { } ofRequest)
            sent.ForEach(slot => slot.Failed(ofRequest));
        var failure = attempt.Failure ?? Apply(sent, attempt.Value);
        if (HasProgressed(sent, failure))
            call.RenewDeadline();
        if (failure is null or { Kind: FailureKind.Refused })
            return;
        _lastFailure = failure;
        // The answer has told the node's time, so the next attempt needs neither a pause nor another node.
        if (attempt.Failure is not null || !BatchExpiry.WasMisdated(node, _assumedOffset, ring.Timeouts.Attempt))
            call.Failed(node, failure);
    }

    private bool HasProgressed(List<BatchSlot> sent, Failure? failure)
    {
        if (sent.Exists(slot => slot.Result is
            { Error: null or KvRefusedException or { ProblemType: Failure.ExpiredEarly } }))
            progress.Advance();
        else if (failure is not { IsBusy: true } || progress.Served == _seenProgress)
            return false;
        _seenProgress = progress.Served;
        return true;
    }

    private Request RequestFor(Node node, List<BatchSlot> sent)
    {
        _assumedOffset = node.ClockOffset;
        var body = BatchFormat.Write([.. sent.Select(slot => slot.Operation)]);
        _lastBodySize = body.Length;
        return new(HttpMethod.Post, $"/v0/batch?{quorum.TrimStart('&')}")
        {
            Body = body,
            IsJson = true,
            NotAfter = BatchExpiry.For(node, ring.Timeouts.Attempt, ring.Clock.Provider),
        };
    }

    private Attempt<KvResult?>[] Read(Answer answer, List<BatchSlot> sent)
    {
        BatchExpiry.ReadClock(answer, ring.Clock.Provider);
        ring.IsFollowerBehind = answer.Header("Kv-Follower-Behind") is not null;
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
                if (failure is { Status: HttpStatusCode.ServiceUnavailable, Kind: not FailureKind.Refused })
                    pausing = failure with { RetryAfter = PauseWhenBusy };
                else if (failure.Kind != FailureKind.Refused)
                    pausing ??= failure;
            }
        }

        return pausing;
    }

    /// <summary>What follows a request.</summary>
    private closed record Step;

    /// <summary>The slots that still lack a result are sent next.</summary>
    private sealed record GoOn : Step;

    /// <summary>The chunk ends, and those slots get the error.</summary>
    private sealed record Stop(KvException Error) : Step;
}
