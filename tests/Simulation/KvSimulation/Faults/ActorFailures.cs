using Akka.Actor;
using KvNode.Hosting;
using KvNode.Lifecycle;
using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Makes the actors of the supervision tree throw. Each loses the message at which it does.</summary>
internal sealed class ActorFailures(SimulationWorld world, Cluster cluster)
{
    private static readonly Dictionary<Type, Part> Parts =
        SupervisionTree.Parts.SelectMany(part => part.All).ToDictionary(part => part.Actor);

    /// <summary>The actors that have yet to throw.</summary>
    private readonly Dictionary<ActorFailure, (ActorCell Cell, SimulatedProcess Process)> _armed = [];

    public void Begin(ActorFailure fault)
    {
        var machine = cluster.Machines[fault.Node];
        if (machine.IsEnding)
            return;
        var kinds = Below(((ExtendedActorSystem)machine.Node!.System).Guardian)
            .Where(cell => Parts.ContainsKey(cell.Props.Type))
            .OrderBy(cell => $"{cell.Self.Path}", StringComparer.Ordinal)
            .GroupBy(cell => cell.Props.Type).ToList();
        if (kinds.Count == 0)
            return;
        var kind = kinds[fault.Choice % kinds.Count].ToList();
        var victim = kind[fault.Choice / kinds.Count % kind.Count];
        _armed[fault] = (victim, machine.Hardware.Process);
        // The next instance begins with its own behaviour.
        victim.Become((Receive)(_ => throw Fire(fault, machine, victim)));
    }

    public void End(ActorFailure fault)
    {
        if (_armed.Remove(fault, out var armed))
            world.After(TimeSpan.Zero, () => armed.Cell.Self.Tell(new Poke(), ActorRefs.NoSender), armed.Process);
    }

    private static IEnumerable<ActorCell> Below(IActorRef parent) => ((ActorRefWithCell)parent).Children
        .Select(child => ((ActorRefWithCell)child).Underlying).OfType<ActorCell>()
        .SelectMany(cell => Below(cell.Self).Prepend(cell));

    private InvalidOperationException Fire(ActorFailure fault, Machine machine, ActorCell victim)
    {
        _armed.Remove(fault);
        var part = Parts[victim.Props.Type].Name;
        cluster.Reached.Add($"exception in {part}");
        cluster.Answers.NoteFailure(machine, part);
        return new InvalidOperationException($"{victim.Self.Path.Name} has a bug {ExpectedErrors.Injected}");
    }

    private sealed record Poke;
}
