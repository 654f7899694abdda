namespace KvSimulation.Running;

/// <summary>
/// Lets a fault or a client wait for a moment that is too brief to be hit by chance. A cue is a message between nodes,
/// before its link carries it, or a <see cref="KvNode.Logging.RarePath"/>. It is announced in its node's turn.
/// </summary>
internal sealed class Cues(SimulationWorld world)
{
    private readonly List<Func<object, bool>> _waiting = [];

    /// <param name="take">Acts on a cue and returns true, or returns false to wait for another.</param>
    /// <param name="missed">Called if it has taken none within its patience.</param>
    public void Await<TCue>(TimeSpan patience, Func<TCue, bool> take, Action? missed = null)
    {
        Func<object, bool> waiter = any => any is TCue cue && take(cue);
        _waiting.Add(waiter);
        world.After(patience, () =>
        {
            if (_waiting.Remove(waiter))
                missed?.Invoke();
        });
    }

    /// <summary>Gives the cue to the first waiter that takes it.</summary>
    public void Announce(object cue)
    {
        if (_waiting.Count > 0 && _waiting.Find(waiter => waiter(cue)) is { } served)
            _waiting.Remove(served);
    }
}
