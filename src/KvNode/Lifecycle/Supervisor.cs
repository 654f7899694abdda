using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Akka.Event;

namespace KvNode.Lifecycle;

/// <summary>
/// Carries out the node's supervision tree. Parents hand it their children's failures through a
/// <see cref="TreeStrategy"/>. A part that keeps failing makes the node not ready. Thread-safe.
/// </summary>
/// <remarks>
/// Akka's <c>BackoffSupervisor</c> would put another actor in front of each part, and drop the messages that arrive
/// during a pause. Here the failed actor stays suspended, so it keeps its path, its reference and its mailbox.
/// </remarks>
internal sealed class Supervisor : IExtension
{
    private readonly NodeContext _node;
    private readonly ILoggingAdapter _log;
    private readonly Dictionary<Type, Part> _parts;
    private readonly ConcurrentDictionary<Part, FailureStreak> _streaks = new(ReferenceEqualityComparer.Instance);

    private Supervisor(NodeContext node, IEnumerable<Part> tree)
    {
        _node = node;
        _log = Akka.Event.Logging.GetLogger(node.System, nameof(Supervisor));
        _parts = tree.SelectMany(part => part.All).ToDictionary(part => part.Actor);
    }

    private TimeSpan Now => _node.Time.GetElapsedTime(0);

    /// <summary>Call it before the first part starts.</summary>
    public static void Start(NodeContext node, IEnumerable<Part> tree)
    {
        var supervisor = new Supervisor(node, tree);
        supervisor.Cover(node.System);
        node.Status.AddCheck(supervisor.WhyNotReady);
        node.Meter.CreateObservableCounter(
            "kv.part.failures", supervisor.Measure, unit: null, "Exceptions in the node's actors, by part.");
    }

    /// <returns>Null in an actor system that belongs to no node.</returns>
    public static Supervisor? Of(ActorSystem system) => system.GetExtension<Supervisor>();

    /// <summary>Also supervises the parts in another actor system of the node.</summary>
    public void Cover(ActorSystem system) => system.RegisterExtension(new Provider(this));

    /// <returns>Null for an actor outside the tree, such as one of Akka's own.</returns>
    public Part? PartOf(ICell actor) => _parts.GetValueOrDefault(actor.Props.Type);

    /// <param name="failed">Is suspended until it is restarted or stopped.</param>
    public void OnFailed(Part part, ActorCell failed, Exception cause)
    {
        EndAsk(failed.Sender, $"the part '{part.Name}' failed before it answered: {ReasonOf(cause)}");
        if (part.Response == OnFailure.EndsNode || part.IsFatal(failed.CurrentMessage))
        {
            End(part.Name, cause);
            return;
        }

        var streak = _streaks.AddOrUpdate(
            part, new FailureStreak(part.Response, 1, 1, Now), (_, former) => former.After(Now));
        if (part.Response == OnFailure.Stops)
        {
            _log.Error(cause, LifecycleEvents.PartStopped, part.Name, ReasonOf(cause));
            return;
        }

        _log.Error(cause, LifecycleEvents.PartRestarts, part.Name, streak.Pause.TotalMilliseconds, ReasonOf(cause));
        failed.System.Scheduler.Advanced.ScheduleOnce(streak.Pause, () => failed.Restart(cause));
    }

    /// <summary>Ends the node because an actor has failed whose parent, one of Akka's, would restart it.</summary>
    public void End(ActorBase actor, Exception cause) => End(_parts[actor.GetType()].Name, cause);

    /// <summary>Ends the node because something has failed that it cannot do without.</summary>
    public void End(string part, Exception cause)
    {
        _log.Error(cause, LifecycleEvents.PartEndsNode, part, ReasonOf(cause));
        _node.Stop.Fail(cause);
    }

    /// <summary>Some asks have no timeout. The others are prepared for this exception.</summary>
    private static void EndAsk(IActorRef? sender, string reason)
    {
        if (sender?.GetType() is { IsGenericType: true } type
            && type.GetGenericTypeDefinition() == typeof(FutureActorRef<>))
            sender.Tell(new Status.Failure(new AskTimeoutException(reason)), ActorRefs.NoSender);
    }

    private static string ReasonOf(Exception cause) =>
        (cause is ActorInitializationException { InnerException: { } inner } ? inner : cause).Message;

    private string? WhyNotReady() => _streaks.Where(streak => streak.Value.KeepsFailing(Now))
        .Select(streak => $"the part '{streak.Key.Name}' has failed {streak.Value.Length} times in a row: see the log")
        .Min(StringComparer.Ordinal);

    /// <summary>A series that began at 1 would show no increase.</summary>
    private IEnumerable<Measurement<long>> Measure() => _parts.Values
        .Where(part => part.Response is not (OnFailure.EndsNode or OnFailure.Escalates))
        .Select(part => new Measurement<long>(
            _streaks.GetValueOrDefault(part).Total, new KeyValuePair<string, object?>("part", part.Name)));

    private sealed class Provider(Supervisor supervisor) : ExtensionIdProvider<Supervisor>
    {
        public override Supervisor CreateExtension(ExtendedActorSystem system) => supervisor;
    }
}
