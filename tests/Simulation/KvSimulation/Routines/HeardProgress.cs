using KvMessages.Peer;
using KvMessages.Wire;

namespace KvSimulation.Routines;

/// <summary>
/// What each node must remember of its peers' journals, by the probes that have reached it. A report counts once its
/// receiver has had the time and a good disk to save it. What the node has really saved is never read.
/// </summary>
internal sealed class HeardProgress
{
    /// <summary>The default of <c>kv.peers.history-interval</c>, and a margin for a slow clock and the save.</summary>
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1.5);

    /// <summary>The longest that a failed actor waits for its first restart.</summary>
    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(2);

    private readonly SimulationWorld _world;
    private readonly Cluster _cluster;
    private readonly Dictionary<Machine, Dictionary<string, FolderProgress>> _saved;

    public HeardProgress(SimulationWorld world, Cluster cluster)
    {
        _world = world;
        _cluster = cluster;
        _saved = cluster.Machines.ToDictionary(machine => machine, _ => new Dictionary<string, FolderProgress>());
        foreach (var machine in cluster.Machines)
            machine.Erased += _saved[machine].Clear;
        world.Network.Received += Receive;
    }

    /// <summary>Whether the machine's node must know that this folder of a peer has had a later event.</summary>
    public bool IsPast(Machine machine, RingNode peer, long lastEvent) =>
        _saved[machine].GetValueOrDefault(peer.Address) is { } heard
        && heard.Incarnation == peer.Incarnation && heard.Event > lastEvent;

    private void Receive(SimulatedProcess process, RemoteMessage message)
    {
        if (message is not { SerializerId: KvSerializer.Id, Manifest: "PA" or "PH" })
            return;
        var probe = (PeerMessage)KvSerializer.Read(message.Payload.ToByteArray(), message.Manifest);
        var (machine, heardAt) = (_cluster.MachineAt(process.Node!.Name), _world.Now);
        // A node ignores the reports of a folder that its ring does not list yet.
        if (((probe as PeerHello)?.Own ?? (probe as PeerAlive)?.Own) is not { } progress || !machine.IsUp
            || _cluster.Rings.Of(machine)?.Find(probe.Node)?.Incarnation != progress.Incarnation)
            return;
        _world.After(SaveInterval + (2 * _cluster.Latencies.Round), () =>
        {
            if (machine.IsUp && process is { IsDead: false, IsStopped: false } && process.GoesOnSince <= heardAt
                && machine.Disk.IsWellSince(heardAt)
                && !_cluster.Answers.HasFailedSince(machine, heardAt - RestartPause))
                _saved[machine][probe.Node] = progress;
        });
    }
}
