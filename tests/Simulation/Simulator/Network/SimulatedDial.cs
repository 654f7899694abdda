using Akka.Remote.Transport;

namespace Simulator;

/// <summary>
/// The making of a connection, as TCP does it: it knocks until somebody answers or refuses, or nobody waits any more.
/// Who is knocked at hears of the connection only when the dialler has heard the answer.
/// </summary>
/// <param name="local">The dialler's address, which the other side sees.</param>
/// <param name="node">Whose address <paramref name="remote"/> is.</param>
internal sealed class SimulatedDial(SimulatedProcess process, Address local, Address remote, SimulatedNode node)
{
    /// <summary>From the first knock to the second; then it doubles each time.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource<AssociationHandle> _result = new();

    private SimulatedNetwork Network => process.World.Network;

    public Task<AssociationHandle> Start(TimeSpan patience)
    {
        process.World.After(patience, () => Fail("does not answer"), process);
        Knock(FirstPause);
        return _result.Task;
    }

    private void Knock(TimeSpan pause)
    {
        if (_result.Task.IsCompleted)
            return;
        Send(process.Node!, node, Answer);
        process.World.After(pause, () => Knock(2 * pause), process);
    }

    private void Answer()
    {
        if (!node.IsOn)
            return;
        var listener = Network.ListenerAt(remote);
        Send(node, process.Node!, () => process.MakeReady(new ActionRunnable(() => Complete(listener))));
    }

    private void Complete(SimulatedTransport? listener)
    {
        if (_result.Task.IsCompleted)
            return;
        if (listener?.Process is not { IsDead: false } owner)
        {
            Fail("refuses connections");
            return;
        }

        var (near, far) = Network.Connect(process, owner);
        Network.Link(process.Node!, node).Carry(() => listener.Accept(new SimulatedHandle(remote, local, far)));
        _result.SetResult(new SimulatedHandle(local, remote, near));
    }

    private void Fail(string why) => _result.TrySetException(
        new InvalidAssociationException($"{remote.Host}:{remote.Port} {why} (simulated)"));

    /// <summary>What a blocked link takes is lost.</summary>
    private void Send(SimulatedNode from, SimulatedNode to, Action arrive)
    {
        var link = Network.Link(from, to);
        process.World.At(link.ArrivalOf(0), () =>
        {
            if (!link.IsBlocked)
                arrive();
        });
    }
}
