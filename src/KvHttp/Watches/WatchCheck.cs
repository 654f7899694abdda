namespace KvHttp.Watches;

/// <summary>Validates a request for a watch, and makes its message to the front actor.</summary>
internal static class WatchCheck
{
    private static readonly ParameterError BadSeen =
        new("seen", "seen must be the version that you have (its ETag: 16 hexadecimal digits), or none");

    /// <param name="rank">Of the caller's views.</param>
    /// <returns>Null, or why the request is refused.</returns>
    public static ProblemDocument? Check(
        HttpRequest http, HttpSettings settings, ViewRank rank, out WatchQuery query, out WatchRequest? request)
    {
        request = null;
        if (WatchQuery.Parse(http.QueryString.Value, settings.MaxWatchWait, out query) is { } malformed)
            return Problems.BadParameter(malformed);
        if (query.IsStream)
        {
            // EventSource keeps its URL when it reconnects, so the header has the newer token.
            request = new WatchPrefix(query.Key, ServerEvents.LastId(http) ?? query.Resume, settings.WatchTimeout)
            {
                FollowerRank = query.IsBackup ? rank : null,
            };
            return null;
        }

        var seen = EntityTag.ParseVersion(query.Seen);
        if (seen is null && query.Seen is not "none")
            return Problems.BadParameter(BadSeen);
        request = new WatchKey(query.Key!, seen, query.Wait ?? settings.DefaultWatchWait, settings.WatchTimeout);
        return null;
    }
}
