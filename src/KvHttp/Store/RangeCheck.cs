namespace KvHttp.Store;

/// <summary>Validates a range request before it goes to the front actor.</summary>
internal sealed class RangeCheck(HttpSettings settings, LiveRing ring)
{
    /// <returns>Null, or why the request is refused.</returns>
    public ProblemDocument? Check(HttpContext context, out RangeEntities? request, out RangeForm form)
    {
        request = null;
        form = RangeForm.Of(context.Request);
        if (RangeQuery.Parse(context.Request.QueryString.Value, form.IsJson, out var query) is { } malformed)
            return Problems.BadParameter(malformed);
        form = form with { HasSummary = query.WantsSummary, Encoding = query.Encoding };
        if (form is { IsJson: false, HasSummary: true })
        {
            return Problems.BadParameter(
                new("summary", $"summary=1 needs the header Accept: {ContentTypes.JsonLinesType}"));
        }

        if (form is { IsJson: false, IsChunked: false })
            return ProtocolProblems.NeedsChunks;
        if (context.Warn(query.Ignored) is { } slip)
            return slip;
        var nodes = ring.Nodes();
        if (nodes < 1)
            return Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter);

        var quorum = query.IsCluster
            ? Quorum.Majority(Math.Min(ring.Copies(), nodes))
            : new Quorum(1, 1);
        // A HEAD response has no body, so one entry is enough.
        var limit = context.Request.Method is "HEAD" ? 1 : query.Limit;
        request = new RangeEntities(
            query.Start!, query.End, limit, query.IsCluster, quorum, settings.RangePageTimeout)
        {
            Given = query.IsCluster ? new Quorum(0, 0) : null,
            WaitsForAll = query.WaitsForAll,
        };
        return null;
    }
}
