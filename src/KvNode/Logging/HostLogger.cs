using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace KvNode.Logging;

/// <summary>
/// Forwards the actor system's log events to Microsoft.Extensions.Logging. Akka creates it by class name, so it buffers
/// events until <see cref="LogTarget"/> supplies the logger factory. Read <see cref="LogEvents"/> next.
/// </summary>
public sealed class HostLogger : UntypedActor
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, ILogger> _loggers = [];
    private readonly RemotingLines _remoting = new();
    private readonly ClusterLines _cluster = new(Context.System.Settings.Config);
    private readonly List<LogEvent> _early = [];
    private ILoggerFactory? _target;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case LogEvent logged when _target is null:
                _early.Add(logged);
                break;
            case LogEvent logged:
                Write(logged);
                break;
            case LogTarget target:
                Begin(target.Loggers);
                break;
            case InitializeLogger:
                Context.System.EventStream.Subscribe(Self, typeof(LogTarget));
                Begin(LogTarget.Of(Context.System).Loggers);
                Sender.Tell(new LoggerInitialized(), Self);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Akka's stop overtakes the mailbox, which may hold the reason why the node ends.</summary>
    protected override void PostStop()
    {
        var queued = ((ActorCell)Context).Mailbox!.MessageQueue;
        while (queued.TryDequeue(out var envelope))
        {
            if (envelope.Message is LogEvent logged)
                _early.Add(logged);
        }

        Begin(LogTarget.Of(Context.System).Loggers);
    }

    protected override void PreRestart(Exception reason, object message)
    {
        // Without the usual PostStop, the queued lines wait for the next instance.
    }

    /// <summary>Akka restarts it at once, and logs that. The pause keeps a broken log from taking a core.</summary>
    protected override void PostRestart(Exception reason)
    {
        var self = Self;
        var target = LogTarget.Of(Context.System);
        Context.System.Scheduler.Advanced.ScheduleOnce(PauseAfterFailure, () => self.Tell(target, self));
    }

    private void Begin(ILoggerFactory? target)
    {
        if (target is null)
            return;
        _target = target;
        _early.ForEach(Write);
        _early.Clear();
    }

    private void Write(LogEvent logged)
    {
        var isNews = !_cluster.IsRoutine(logged) && _remoting.TryAdmit(logged);
        var level = isNews ? LoggedMessage.LevelOf(logged) : LogLevel.Debug;
        LoggedMessage.Write(LoggerOf(CategoryOf(logged)), level, logged);
    }

    /// <summary>The source's class, or else the first word of its name, as in "remoting (akka://kv)".</summary>
    private static string CategoryOf(LogEvent logged) => logged.LogClass == typeof(DummyClassForStringSources)
        ? logged.LogSource.Split(' ')[0]
        : logged.LogClass.FullName ?? logged.LogClass.Name;

    private ILogger LoggerOf(string category)
    {
        if (!_loggers.TryGetValue(category, out var logger))
            _loggers[category] = logger = _target!.CreateLogger(category);
        return logger;
    }
}
