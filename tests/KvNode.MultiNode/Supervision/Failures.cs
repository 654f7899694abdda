using KvNode.Hosting;
using KvNode.Lifecycle;

namespace KvNode.MultiNode.Supervision;

/// <summary>Makes the actors of a running node throw.</summary>
internal static class Failures
{
    public const string Reason = "thrown by a test";

    public static IReadOnlyList<Part> Parts { get; } = [.. SupervisionTree.Parts.SelectMany(part => part.All)];

    /// <param name="name">Picks one of several actors of that part.</param>
    public static async Task<ActorCell> Find(this TestNode node, string part, string? name = null)
    {
        var type = Parts.Single(one => one.Name == part).Actor;
        var found = await Eventually.Holds(
            () => Task.FromResult(node.Actors()
                .FirstOrDefault(cell => cell.Props.Type == type && (name is null || cell.Self.Path.Name == name))),
            cell => cell is not null, $"{part} runs", Eventually.Patience) ?? throw new InvalidOperationException();
        // A cell is there before its actor, whose creation would discard a behaviour that was set earlier.
        await found.Self.Ask<ActorIdentity>(new Identify(null), Eventually.Patience);
        return found;
    }

    public static IEnumerable<ActorCell> Actors(this TestNode node) =>
        Below(((ExtendedActorSystem)node.Host.System).Provider.RootGuardian);

    /// <summary>Returns when the actor has thrown, and has then been restarted or stopped.</summary>
    /// <param name="awaitsTimer">Sends nothing, so the actor must be woken by its own timer.</param>
    public static async Task Throw(this ActorCell actor, bool awaitsTimer = false)
    {
        var self = actor.Self;
        var thrown = actor.ThrowAtNextMessage();
        if (!awaitsTimer)
            self.Tell(new Poke(), ActorRefs.NoSender);
        await thrown;
        await self.Ask<ActorIdentity>(new Identify(null), Eventually.Patience);
    }

    public static Task ThrowAtNextMessage(this ActorCell actor)
    {
        var thrown = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        // The next instance begins with its own behaviour.
        actor.Become((Receive)(_ =>
        {
            thrown.TrySetResult();
            throw new InvalidOperationException(Reason);
        }));
        return thrown.Task.WaitAsync(Eventually.Patience);
    }

    private static IEnumerable<ActorCell> Below(IActorRef parent) => ((ActorRefWithCell)parent).Children
        .OfType<ActorRefWithCell>().Select(child => child.Underlying).OfType<ActorCell>()
        .SelectMany(cell => Below(cell.Self).Prepend(cell));

    internal sealed record Poke;
}
