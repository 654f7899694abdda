namespace Akka.Kv.Client.Transport.Http;

/// <summary>Decides whether a response is the answer of the client's ring to the one request that was sent.</summary>
internal static class AnswerCheck
{
    /// <returns>Null if it is, and no error.</returns>
    public static Failure? FailureOf(Request request, Answer answer, RingIdentity identity, TimeSpan now)
    {
        var failure = ErrorIn(answer.Node, answer.Response, answer.Body);
        if (answer.Header(RingIdentity.Header) is { } ring)
        {
            if (failure is null && request != Request.Probe && request != Request.Lookup && request != Request.Report)
                identity.Offer(ring);
            if (identity.Hear(answer.Node, ring, now) is { } objection)
            {
                var kind = failure?.Kind is null or FailureKind.Unknown ? FailureKind.Unknown : FailureKind.NotApplied;
                failure = new(kind, objection) { Status = answer.Status, ProblemType = "other-ring" };
            }
        }
        else if (failure is { ProblemType: null })
        {
            // A proxy answers for a node that is gone.
            identity.Missed(answer.Node, now);
        }

        return answer.MayBeOfRepeat && !answer.Response.IsSuccessStatusCode
            ? Failure.OfPossibleRepeat(answer.Node, answer.Status)
            : failure;
    }

    private static Failure? ErrorIn(Node node, HttpResponseMessage response, byte[] body)
    {
        if (response.IsSuccessStatusCode || response.StatusCode == HttpStatusCode.NotModified)
            return null;
        var problem = Problem.Parse(body);
        if (problem?.Name is "not-found" or "precondition-failed" or Bounds.Refusal)
            return null;
        var retry = response.Headers.RetryAfter;
        return Failure.OfAnswer(node, response.StatusCode, problem) with
        {
            Problem = problem,
            NodeTime = response.Headers.NonValidated.TryGetValues("Kv-Time", out var time) ? time.ToString() : null,
            RetryAfter = retry?.Delta ?? retry?.Date - response.Headers.Date,
        };
    }
}
