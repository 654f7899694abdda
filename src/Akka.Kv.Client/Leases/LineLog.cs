using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Leases;

internal static partial class LineLog
{
    [LoggerMessage(4010, LogLevel.Debug, "The note of who is next for the lease {Key} is out of reach. {Failure}")]
    public static partial void LineFailed(this ILogger log, string key, string failure);
}
