using KvSimulation.Clients;

namespace KvSimulation.Transactions;

/// <summary>One request on its way: the first of reply, broken connection and lost patience ends it.</summary>
/// <param name="done">Called exactly once; with null if there is no reply.</param>
internal sealed class OpenRequest(SimulationWorld world, Cluster cluster, Machine machine, Action<ClientReply?> done)
{
    private WorldEvent? _patience;
    private bool _isDone;

    /// <summary>Gets the reply at the moment when the node gives it, even if the client has left.</summary>
    public Action<ClientReply>? Given { get; init; }

    public void Ask(ApiRequest request, TimeSpan patience)
    {
        _patience = world.After(patience, () => End(null));
        machine.Hardware.Process.Died += () => world.After(cluster.Way(), () => End(null));
        world.After(cluster.Way(), () => Deliver(request), machine.Hardware.Process);
    }

    private void Deliver(ApiRequest sent)
    {
        if (!machine.IsUp)
        {
            End(null);
            return;
        }

        var request = machine.Listener.Routes.Read(sent);
        var asked = machine.Track(machine.Listener.AskAsync(request));
        cluster.Answers.Observe(machine, request, asked);
        asked.ContinueWith(
            reply => Return(request, reply.IsCompletedSuccessfully ? reply.Result : null),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    private void Return(ClientRequest request, ClientReply? reply)
    {
        cluster.Memory.End(request, reply);
        if (reply is not null)
        {
            cluster.Answered?.Invoke(reply);
            // As an event of the world: an exception in this continuation would be lost.
            world.After(TimeSpan.Zero, () => Given?.Invoke(reply));
        }

        world.After(cluster.Way(), () => End(reply));
    }

    private void End(ClientReply? reply)
    {
        if (_isDone)
            return;
        _isDone = true;
        world.Cancel(_patience!);
        done(reply);
    }
}
