namespace KvHttp.Logging;

/// <summary>
/// Everything that the HTTP front logs. Paths and methods come from clients: they are arguments, never part of a
/// format.
/// </summary>
internal static partial class HttpLog
{
    [LoggerMessage(1001, LogLevel.Information, "Listening on {Urls}")]
    public static partial void Listening(ILogger log, string urls);

    [LoggerMessage(1002, LogLevel.Information, "Stopped listening on {Urls}")]
    public static partial void Stopped(ILogger log, string urls);

    [LoggerMessage(1003, LogLevel.Warning,
        "Stopped listening on {Urls}; requests were still in flight after {Timeout}")]
    public static partial void StoppedInFlight(ILogger log, string urls, TimeSpan timeout);

    [LoggerMessage(1004, LogLevel.Warning, "Not listening on {Address}, which this machine does not have: {Reason}")]
    public static partial void AddressMissing(ILogger log, string address, string reason);

    [LoggerMessage(1031, LogLevel.Warning,
        "At the limit of {Limit} connections; {Count} were refused or closed so far. The largest client is "
        + "{Client}, with {Held}. Check it for a leak, or raise kv.http.max-connections and the open file limit")]
    public static partial void AtConnectionLimit(ILogger log, int limit, long count, string client, int held);

    [LoggerMessage(1032, LogLevel.Warning,
        "At the limit of {Limit}; {Count} were refused or ended so far. The largest client is {Client}, with {Held}. "
        + "Check it for a leak")]
    public static partial void AtWatchLimit(ILogger log, string limit, long count, string client, int held);

    [LoggerMessage(1033, LogLevel.Warning,
        "Refused a view to {Client} ({Count} so far), because {Open} are open. The largest holder that this node knows "
        + "is {Holder}, with {Held}. Check it for views that it does not close")]
    public static partial void AtViewLimit(ILogger log, string client, long count, int open, string holder, int held);

    [LoggerMessage(1034, LogLevel.Warning,
        "Refused a view to {Client} ({Count} so far), because {Open} are open. They belong to followers, or to clients "
        + "of other nodes: look for event 1033 there")]
    public static partial void AtViewLimitOfOthers(ILogger log, string client, long count, int open);

    [LoggerMessage(1071, LogLevel.Information,
        "Slow requests in the last {Seconds} s: {Count}, the longest with {LongestMs} ms. Main cause: {Cause}. "
        + "Run 'pbm kv slow' to see them")]
    public static partial void SlowRequests(ILogger log, int seconds, int count, long longestMs, string cause);

    [LoggerMessage(1045, LogLevel.Warning, "Closed a watch of {Client}, which did not read its events for {Timeout}")]
    public static partial void WatchCutOff(ILogger log, string client, TimeSpan timeout);

    [LoggerMessage(1051, LogLevel.Information,
        "A request for {Route} from {Client} (API key: {KeyName}) failed the access check: {Reason}; {Count} so far")]
    public static partial void AccessCheckFailed(
        ILogger log, string route, string client, string keyName, string reason, long count);

    [LoggerMessage(1061, LogLevel.Information,
        "{Method} {Path} from {Client} has a likely mistake ({Count} so far): {Text}")]
    public static partial void Warned(ILogger log, string method, string path, string client, long count, string text);

    [LoggerMessage(1011, LogLevel.Debug, "{Method} {Path} is malformed: {Reason}")]
    public static partial void BadRequest(ILogger log, string method, string path, string reason);

    [LoggerMessage(1012, LogLevel.Debug, "The client of {Method} {Path} disconnected: {Reason}")]
    public static partial void ClientGone(ILogger log, string method, string path, string reason);

    [LoggerMessage(1013, LogLevel.Error, "{Method} {Path} failed")]
    public static partial void RequestFailed(ILogger log, string method, string path, Exception error);

    [LoggerMessage(1015, LogLevel.Warning, "The range {Query} was cut off: {Reason}")]
    public static partial void RangeCutOff(ILogger log, string query, string reason);

    [LoggerMessage(1014, LogLevel.Warning, "{Request} got no reply within {Timeout}")]
    public static partial void NotAnswered(ILogger log, string request, TimeSpan timeout);

    [LoggerMessage(3101, LogLevel.Information, "{Record}")]
    public static partial void AuditedWrite(ILogger log, string record);

    [LoggerMessage(3102, LogLevel.Information, "{Record}")]
    public static partial void AuditedRead(ILogger log, string record);
}
