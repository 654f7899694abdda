namespace Akka.Kv.Coordination;

internal static partial class LeaseLog
{
    [LoggerMessage(4201, LogLevel.Error, "The callback for the loss of the lease '{Key}' has failed.")]
    public static partial void CallbackFailed(this ILogger log, Exception error, string key);

    [LoggerMessage(4202, LogLevel.Warning, "{Failure} Its caller already had an answer.")]
    public static partial void FailedLate(this ILogger log, string failure);
}
