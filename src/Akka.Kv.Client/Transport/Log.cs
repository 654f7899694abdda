using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Transport;

internal static partial class Log
{
    [LoggerMessage(4001, LogLevel.Warning, "{Failure}{Consequence}")]
    public static partial void NodeAvoided(this ILogger log, string failure, string consequence);

    [LoggerMessage(4002, LogLevel.Information, "{Node} is in use again.")]
    public static partial void NodeRestored(this ILogger log, Uri node);

    [LoggerMessage(4020, LogLevel.Warning, "The URLs now lead to the ring {New} instead of {Old}. The client follows.")]
    public static partial void RingChanged(this ILogger log, string old, string @new);

    [LoggerMessage(4021, LogLevel.Debug, "The partitions of {Node} are unknown, so it gets any key. {Failure}")]
    public static partial void PartitionsUnknown(this ILogger log, Uri node, string failure);

    [LoggerMessage(EventId = 4022,
        Message = "A prefix was listed or deleted without {Node}, so writes below a quorum may have been missed.")]
    public static partial void NodeLeftOut(this ILogger log, LogLevel level, string node);

    [LoggerMessage(4003, LogLevel.Warning, "A watch is cut off from the ring and keeps trying. {Failure}")]
    public static partial void WatchCutOff(this ILogger log, string failure);

    [LoggerMessage(4004, LogLevel.Warning, "The lease {Key} is lost: {Reason}")]
    public static partial void LeaseLost(this ILogger log, string key, string reason);

    [LoggerMessage(4005, LogLevel.Warning, "The lease {Key} could not be released, and may stay taken. {Failure}")]
    public static partial void LeaseNotReleased(this ILogger log, string key, string failure);

    [LoggerMessage(4006, LogLevel.Warning, "The lease {Key} could not be acquired yet. {Failure}")]
    public static partial void LeaseNotAcquired(this ILogger log, string key, string failure);

    [LoggerMessage(4007, LogLevel.Error, "A callback on the Lost token of the lease {Key} has failed.")]
    public static partial void LeaseCallbackFailed(this ILogger log, Exception error, string key);

    [LoggerMessage(4008, LogLevel.Warning,
        "The lease {Key} is freed although a callback on its Lost token still runs after {Grace}. Do not block there.")]
    public static partial void LeaseCallbackStuck(this ILogger log, string key, TimeSpan grace);

    [LoggerMessage(4009, LogLevel.Debug, "A further attempt to free the lease {Key} has failed. {Failure}")]
    public static partial void LeaseNotSwept(this ILogger log, string key, string failure);
}
