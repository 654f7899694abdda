using Akka.Event;
using KvNode.Lifecycle;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Takes the schema's lock again after a restart of the server, also while the node is idle, and ends the node if
/// another one was faster or the database has lost commits: its reads would be stale. It also warns of server settings
/// that defeat durability.
/// </summary>
internal sealed class PostgresMonitor(NodeContext node, PostgresLock schema) : UntypedActor, IWithTimers
{
    public const string Name = "postgres-watcher";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private string _unsafeSettings = "";
    private bool _isDisconnected;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(NodeContext node, PostgresLock schema) =>
        Akka.Actor.Props.Create(() => new PostgresMonitor(node, schema)).WithDispatcher(StorageDispatchers.Blocking);

    protected override void PreStart() => Self.Tell(new CheckDue(), Self);

    protected override void OnReceive(object message)
    {
        if (message is not CheckDue)
        {
            Unhandled(message);
            return;
        }

        try
        {
            Check();
        }
        catch (TableStoppedException e)
        {
            _log.Error(e, StorageEvents.SchemaUnusable, e.Message);
            node.Stop.Fail(e);
            return;
        }
        catch (EntryTableException e)
        {
            if (!_isDisconnected)
                _log.Warning(StorageEvents.SchemaLockLost, e.Message);
            _isDisconnected = true;
        }

        Timers.StartSingleTimer(Name, message, Interval);
    }

    private void Check()
    {
        schema.Renew();
        if (_isDisconnected)
            _log.Info(StorageEvents.SchemaLockRegained);
        _isDisconnected = false;
        var found = schema.UnsafeSettings();
        if (found.Length > 0 && found != _unsafeSettings)
            _log.Warning(StorageEvents.ServerUnsafe, found);
        _unsafeSettings = found;
    }

    private sealed record CheckDue;
}
