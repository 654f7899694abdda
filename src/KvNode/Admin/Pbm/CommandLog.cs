using Microsoft.Extensions.Logging;

namespace KvNode.Admin.Pbm;

/// <summary>The log events of the <c>pbm</c> command server.</summary>
internal static partial class CommandLog
{
    [LoggerMessage(30, LogLevel.Information, "Accepting pbm commands at {Urls}")]
    public static partial void Listening(ILogger log, string urls);

    [LoggerMessage(
        31, LogLevel.Error,
        "Cannot listen for pbm commands on {Host}:{Port}: {Reason}. Check petabridge.cmd.host and .port")]
    public static partial void NotListening(ILogger log, string host, int port, string reason);

    [LoggerMessage(32, LogLevel.Information, "Commands in palette {Palette}: {Commands}")]
    public static partial void Palette(ILogger log, string palette, string commands);

    [LoggerMessage(33, LogLevel.Warning, "Refused pbm client {Client}: {Reason}")]
    public static partial void Refused(ILogger log, string client, string reason);

    [LoggerMessage(34, LogLevel.Error, "The pbm command '{Command}' failed: {Reason}")]
    public static partial void Failed(ILogger log, Exception cause, string command, string reason);

    [LoggerMessage(3011, LogLevel.Information, "{Client} runs {Command} with the API key {KeyName}")]
    public static partial void Admin(ILogger log, string client, string command, string keyName);

    [LoggerMessage(3012, LogLevel.Warning, "{Client} is served only because kv.access.enforce is off: {Reason}")]
    public static partial void NotEnforced(ILogger log, string client, string reason);

    [LoggerMessage(3103, LogLevel.Information, "{Record}")]
    public static partial void AuditedCommand(ILogger log, string record);
}
