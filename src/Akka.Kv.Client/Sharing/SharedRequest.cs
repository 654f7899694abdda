using System.Diagnostics.CodeAnalysis;
using Akka.Kv.Client.Batches;
using Akka.Kv.Client.Transport.Http;
using Akka.Kv.Client.Transport.SendOnce;

namespace Akka.Kv.Client.Sharing;

/// <summary>One batch that carries an attempt of each of several calls, and ends each when its result comes.</summary>
/// <param name="calls">Of one kind and one destination, with distinct keys.</param>
/// <param name="permit">Given up at the first result.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer.")]
internal sealed class SharedRequest(Ring ring, WaitingCall[] calls, IDisposable permit)
{
    private readonly CancellationTokenSource _unwanted = new();
    private readonly WriteTicket _ticket = new(isEmpty: false);
    private int _results;

    private bool Writes => calls[0].Operation.Writes;

    /// <summary>Runs it outside any caller's execution context, which a handler might take for that of all.</summary>
    public void Start()
    {
        foreach (var call in calls)
            call.Request = this;
        ThreadPool.UnsafeQueueUserWorkItem(static request => _ = request.RunAsync(), this, preferLocal: false);
    }

    /// <summary>
    /// A request that still waits for its connection must not take a cancelled write along, which could then replace
    /// its caller's next one. So the other calls go alone.
    /// </summary>
    public void OnCancelled()
    {
        if (Writes && _ticket.TryWithdrawUntaken())
            Array.ForEach(calls, call => call.SendAlone());
        if (Array.TrueForAll(calls, call => call.HasEnded))
            _unwanted.Cancel();
    }

    /// <summary>Such an answer may be due to another call or to the batch's route. It has applied nothing.</summary>
    private static bool RefusesBatch(Failure failure) =>
        failure is { Kind: FailureKind.Refused or FailureKind.NotApplied, Status: not null, RetryAfter: null };

    private async Task RunAsync()
    {
        try
        {
            var failure = await SendAsync().ConfigureAwait(false);
            foreach (var call in calls)
            {
                if (failure is null || RefusesBatch(failure))
                    call.SendAlone();
                else
                    call.Fail(failure);
            }
        }
        catch (Exception error)
        {
            // Nobody awaits this task. After an abort, all calls have ended.
            Array.ForEach(calls, call => call.Fail(error));
        }
        finally
        {
            permit.Dispose();
        }
    }

    /// <returns>Null if every call has got its result, or if the request was not sent.</returns>
    private async Task<Failure?> SendAsync()
    {
        var now = ring.Clock.Now;
        var left = calls.Min(call => call.EndsAt) - now;
        if (left <= TimeSpan.Zero || ring.Closed.IsCancellationRequested
            || (Writes && Array.Exists(calls, call => call.HasEnded)))
            return null;

        var (node, quorum) = calls[0].Destination;
        var usual = calls[0].Limit;
        using var onLink = ring.Link.Enter(Places.None, now);
        var limit = usual with
        {
            Silence = usual.Silence < left ? usual.Silence : left,
            Deadline = left,
            Waited = usual.Waited is null ? null : onLink.Waited,
        };
        var request = new Request(HttpMethod.Post, $"/v0/batch?{quorum.TrimStart('&')}")
        {
            Body = BatchFormat.Write(Array.ConvertAll(calls, call => call.Operation)),
            IsJson = true,
            Ticket = _ticket,
            NotAfter = Writes ? BatchExpiry.For(node, limit.Silence, ring.Clock.Provider) : null,
            TakeLine = TakeLine,
        };
        var attempt = await ring.Sender.SendAsync(node, request, Finish, limit, _unwanted.Token).ConfigureAwait(false);
        return attempt.Failure;
    }

    private void TakeLine(Answer answer, ReadOnlySpan<byte> line)
    {
        if (JsonSerializer.Deserialize(line, Wire.Default.WireResult) is not { Index: { } index } result)
            throw new InvalidDataException("A result has no index");
        Take(answer, index, result);
    }

    /// <summary>A node that does not stream sends all results as one document.</summary>
    private bool Finish(Answer answer)
    {
        if (!AnswerLines.AreIn(answer.Response))
        {
            foreach (var (index, result) in BatchFormat.ResultsIn(answer, calls.Length).Index())
                Take(answer, index, result);
        }

        // A write without a result must not pass for one that was never sent.
        return Array.TrueForAll(calls, call => call.HasEnded)
            ? true
            : throw new InvalidDataException($"{calls.Length} operations have {_results} results");
    }

    private void Take(Answer answer, int index, WireResult result)
    {
        if (_results++ == 0)
        {
            BatchExpiry.ReadClock(answer, ring.Clock.Provider);
            permit.Dispose();
        }

        if (calls.ElementAtOrDefault(index) is not { } call || call.Operation.Key != result.Key)
            throw new InvalidDataException($"The result with the index {index} belongs to no operation");
        var status = (HttpStatusCode)result.Status;
        if (result is { Status: 200, Value: not null } or { Status: 201 or 202 or 404 })
            call.Complete(answer with { Result = result, Body = result.Value ?? [] });
        else if (answer.MayBeOfRepeat)
            call.Fail(Failure.OfPossibleRepeat(answer.Node, status));
        else
            Fail(call, Failure.OfAnswer(answer.Node, status, result.Problem));
    }

    /// <summary>These two may be due to the batch, and a result could not tell a busy node's Retry-After.</summary>
    private static void Fail(WaitingCall call, Failure failure)
    {
        if (failure is { Kind: not FailureKind.Unknown, Status: HttpStatusCode.ServiceUnavailable }
            or { ProblemType: "results-too-large" })
            call.SendAlone();
        else
            call.Fail(failure);
    }
}
