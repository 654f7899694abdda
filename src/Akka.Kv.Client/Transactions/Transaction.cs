using Akka.Kv.Client.Batches;

namespace Akka.Kv.Client.Transactions;

/// <summary>Sends one transaction. One that writes is sent again only if it was certainly not applied.</summary>
/// <param name="quorum">Parameters of the query; empty for the ring's default.</param>
internal sealed class Transaction(Ring ring, string quorum, List<KvOperation> operations)
{
    /// <summary>An attempt covers two of a node's deadlines, and a transaction or a view may take five.</summary>
    public const double AttemptsPerTransaction = 2.5;

    /// <summary>The node's part of an attempt. The rest is for its answer, which may say "not applied".</summary>
    private const double NodeShare = 0.8;

    /// <summary>The default of <c>kv.http.max-timeout</c>, in milliseconds.</summary>
    private const long LongestTimeout = 30_000;

    private readonly ReadOnlyMemory<byte> _body = BatchFormat.Write(operations);
    private readonly KvOperation? _firstWrite = operations.Find(operation => operation.Writes);
    private bool _statesTimeout = true;

    /// <summary>One that only reads can be repeated, so a node that hangs must leave time for another.</summary>
    private TimeSpan PerAttempt
    {
        get
        {
            var (usual, longest) = (ring.Timeouts.Attempt, ring.Timeouts.Attempt * AttemptsPerTransaction);
            return _firstWrite is null
                ? TimeSpan.FromTicks(Math.Clamp(ring.Timeouts.Call.Ticks / 2, usual.Ticks, longest.Ticks))
                : longest;
        }
    }

    public async Task<KvTransactionResult> RunAsync(CancellationToken cancellationToken)
    {
        RoutingKey? key = _firstWrite is null ? null : new RoutingKey(_firstWrite.Key, NeedsBallot: true);
        var call = new Call(ring, ring.NewDeadline() with { PerAttempt = PerAttempt }, key, cancellationToken);
        Failure? last = null;
        while (await call.AttemptAsync(_ => RequestWithin(call.Left), Read, _body.Length).ConfigureAwait(false)
            is var (node, (result, failure)))
        {
            if (failure is null)
                return result;
            if (await call.OutwaitAsync(failure).ConfigureAwait(false))
                continue;
            if (failure.Kind == FailureKind.Unknown && _firstWrite is not null)
                throw failure.AsUnknownOutcome();
            if (_statesTimeout && failure.Problem is { Name: "bad-parameter", Parameter: "timeout" })
            {
                // The ring's limit is lower than usual, and so is its own timeout.
                _statesTimeout = false;
            }
            else if (failure.Kind == FailureKind.Refused)
            {
                throw failure.AsRefusal();
            }
            else
            {
                // An attempt that the deadline has cut short says less than the one before it.
                last = call.Left > TimeSpan.Zero ? failure : last ?? failure;
                call.Failed(node, failure);
            }
        }

        throw call.Unavailable(last);
    }

    private Request RequestWithin(TimeSpan left)
    {
        var milliseconds = Math.Min(left.TotalMilliseconds, PerAttempt.TotalMilliseconds) * NodeShare;
        var timeout = _statesTimeout ? $"&timeout={Math.Clamp((long)milliseconds, 1, LongestTimeout)}" : "";
        return new(HttpMethod.Post, $"/v0/transaction?{(timeout + quorum).TrimStart('&')}")
        {
            Body = _body,
            IsJson = true,
        };
    }

    private KvTransactionResult Read(Answer answer)
    {
        if (answer.Status is HttpStatusCode.PreconditionFailed or HttpStatusCode.Conflict)
            return RefusalIn(Problem.Parse(answer.Body));
        var results = Array.ConvertAll(
            BatchFormat.Read(answer, operations),
            result => result.Value is { Outcome: KvOutcome.Succeeded or KvOutcome.NotFound } served
                ? served
                : throw new InvalidDataException("An operation of an applied transaction has failed"));
        return new() { Results = results };
    }

    private KvTransactionResult RefusalIn(Problem? problem)
    {
        if (problem is not { Operation: int index and >= 0 } || index >= operations.Count)
            throw new InvalidDataException("A refusal belongs to no operation");
        return new()
        {
            FailedOperation = index,
            FoundVersion = problem.Version is null ? null : Wire.VersionOf(problem.Version),
            FoundCounter = problem.Name == Bounds.Refusal ? Wire.FoundCounterOf(problem) : null,
        };
    }
}
