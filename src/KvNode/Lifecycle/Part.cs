namespace KvNode.Lifecycle;

/// <summary>A kind of actor in the node's supervision tree, and what follows when one throws.</summary>
/// <param name="Name">Names it in the log and in metrics.</param>
internal sealed record Part(Type Actor, string Name, OnFailure Response, IReadOnlyList<Part> Children)
{
    /// <summary>Finds the messages at which a failure ends the node, whatever the <see cref="Response"/>.</summary>
    public Func<object?, bool> IsFatal { get; init; } = static _ => false;

    /// <summary>This part and all below it.</summary>
    public IEnumerable<Part> All => Children.SelectMany(child => child.All).Prepend(this);

    public static Part Of<TActor>(string name, OnFailure response, params Part[] children)
        where TActor : ActorBase => new(typeof(TActor), name, response, children);
}

internal enum OnFailure
{
    /// <summary>A new instance takes over the mailbox, after a pause that grows to half a minute.</summary>
    Restarts,

    /// <summary>Likewise, but requests or peers wait for this actor, so the pause stays short.</summary>
    RestartsSoon,

    /// <summary>It shares a protocol with its parent and siblings, so the parent fails in its place.</summary>
    Escalates,

    /// <summary>Whoever started it learns of the failure, and starts another if one is needed.</summary>
    Stops,

    /// <summary>Only a new start of the node can rebuild what the actor knew.</summary>
    EndsNode,
}
