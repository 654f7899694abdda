using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Lets a fault or a client wait for one of the <see cref="CodeSteps"/>, which are too brief to be hit by chance. Each
/// is announced in the turn of the node that passes it.
/// </summary>
internal sealed class Cues(SimulationWorld world)
{
    private readonly List<Waiter> _waiting = [];

    /// <summary>The running process passes the step. Outside a run with cues, nobody hears of it.</summary>
    public static void Pass(string step, SimulatedNode? peer = null)
    {
        if (SimulatedProcess.Running?.Node is { } node)
            node.Attached<Cues>()?.Announce(step, node, peer);
    }

    /// <param name="take">Acts on a cue and returns true, or returns false to wait for another.</param>
    /// <param name="missed">Called if it has taken none within its patience.</param>
    public void Await(string step, TimeSpan patience, Func<Cue, bool> take, Action? missed = null)
    {
        var waiter = new Waiter(step, take);
        _waiting.Add(waiter);
        Listen();
        world.After(patience, () =>
        {
            if (_waiting.Remove(waiter))
                missed?.Invoke();
            Listen();
        });
    }

    /// <summary>Offers the cue to all that wait for the step.</summary>
    public void Announce(string step, SimulatedNode node, SimulatedNode? peer = null)
    {
        if (node.Process.IsDead)
            return;
        foreach (var waiter in _waiting.FindAll(waiter => waiter.Step == step))
        {
            if (waiter.Take(new Cue(node, peer)) && _waiting.Remove(waiter))
                Listen();
        }
    }

    /// <summary>Looking into every frame a second time is slow.</summary>
    private void Listen()
    {
        world.Network.Received -= Receive;
        if (_waiting.Exists(waiter => CodeSteps.IsReceipt(waiter.Step)))
            world.Network.Received += Receive;
    }

    private void Receive(SimulatedProcess process, RemoteMessage received)
    {
        foreach (var message in MessageTally.ContentsOf(received))
            Announce(CodeSteps.Received(message.GetType()), process.Node!, received.Peer);
    }

    private sealed record Waiter(string Step, Func<Cue, bool> Take);
}

/// <summary>A node passes a step.</summary>
/// <param name="Peer">The node at the other end of a message; null for other steps.</param>
internal sealed record Cue(SimulatedNode Node, SimulatedNode? Peer);
