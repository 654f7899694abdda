using Akka.Event;

namespace KvNode.Storage.Trees;

/// <summary>Completes an index page by page, and then stops. It blocks on the disk, so it has its own thread.</summary>
internal sealed class IndexBuilder(DigestIndex index, StorageSettings settings) : UntypedActor, IWithTimers
{
    public const string Name = "index-builder";

    private const int Page = 16_384;

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Backoff _backoff = settings.NewBackoff();
    private bool _isLogged;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(DigestIndex index, StorageSettings settings) =>
        Akka.Actor.Props.Create(() => new IndexBuilder(index, settings))
            .WithDispatcher(StorageDispatchers.Background);

    protected override void PreStart() => Self.Tell(new Step(), Self);

    protected override void OnReceive(object message)
    {
        if (message is Step)
            TakeStep();
        else
            Unhandled(message);
    }

    private void TakeStep()
    {
        try
        {
            if (index.Build(Page))
                Context.Stop(Self);
            else
                GoOn();
        }
        catch (IOException e)
        {
            var pause = _backoff.Next();
            _log.Warning(StorageEvents.IndexFailed, pause.TotalMilliseconds, e.Message);
            Timers.StartSingleTimer(Name, new Step(), pause);
        }
    }

    /// <summary>An index that takes only one page is not worth a line in the log.</summary>
    private void GoOn()
    {
        if (!_isLogged)
            _log.Info(StorageEvents.IndexBuilding);
        _isLogged = true;
        _backoff.Reset();
        Self.Tell(new Step(), Self);
    }

    private sealed record Step;
}
