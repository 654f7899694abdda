using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Akka.Event.LogLevel;

namespace KvNode.Logging;

/// <summary>The log of code that runs before the actor system exists.</summary>
internal sealed class DirectLog(ILoggerFactory loggers, Type source)
    : LoggingAdapterBase(SemanticLogMessageFormatter.Instance)
{
    private readonly ILogger _logger = loggers.CreateLogger(source);

    public override bool IsDebugEnabled => false;

    public override bool IsInfoEnabled => true;

    public override bool IsWarningEnabled => true;

    public override bool IsErrorEnabled => true;

    protected override void NotifyLog(LogLevel logLevel, object message, Exception? cause = null)
    {
        LogEvent logged = logLevel switch
        {
            LogLevel.ErrorLevel => new Error(cause, source.Name, source, message),
            LogLevel.WarningLevel => new Warning(cause, source.Name, source, message),
            _ => new Info(cause, source.Name, source, message),
        };
        LoggedMessage.Write(_logger, LoggedMessage.LevelOf(logged), logged);
    }
}
