using Akka.Actor.Internal;

namespace KvNode.Lifecycle;

/// <summary>
/// The strategy of every parent in the supervision tree: it passes failures to the <see cref="Supervisor"/>. Actors
/// outside the tree get Akka's default.
/// </summary>
/// <param name="replace">Returns true if the parent will start another child in place of the failed one.</param>
internal sealed class TreeStrategy(Func<IActorRef, Exception, bool>? replace = null) : OneForOneStrategy
{
    public override void ProcessFailure(
        IActorContext context, bool restart, IActorRef child, Exception cause, ChildRestartStats stats,
        IReadOnlyCollection<ChildRestartStats> children)
    {
        var part = PartOf(child);
        if (part is not null)
            Supervisor.Of(context.System)!.OnFailed(part, CellOf(child), cause);
        if (part is null || !restart)
            base.ProcessFailure(context, restart, child, cause, stats, children);
    }

    protected override Directive Handle(IActorRef child, Exception exception) =>
        replace?.Invoke(child, exception) == true ? Directive.Stop : PartOf(child)?.Response switch
        {
            null => base.Handle(child, exception),
            OnFailure.Escalates => Directive.Escalate,
            OnFailure.Stops => Directive.Stop,
            _ => Directive.Restart,
        };

    protected override void LogFailure(IActorContext context, IActorRef child, Exception cause, Directive directive)
    {
        if (PartOf(child) is null)
            base.LogFailure(context, child, cause, directive);
    }

    /// <summary>A child that has failed has run, so it has a real cell.</summary>
    private static ActorCell CellOf(IActorRef child) => (ActorCell)((ActorRefWithCell)child).Underlying;

    private static Part? PartOf(IActorRef child) => Supervisor.Of(CellOf(child).System)?.PartOf(CellOf(child));

    /// <summary>For <c>akka.actor.guardian-supervisor-strategy</c>, the parent of the top-level actors.</summary>
    internal sealed class Configurator : SupervisorStrategyConfigurator
    {
        public static string ClassName { get; } =
            $"{typeof(Configurator).FullName}, {typeof(Configurator).Assembly.GetName().Name}";

        public override SupervisorStrategy Create() => new TreeStrategy();
    }
}
