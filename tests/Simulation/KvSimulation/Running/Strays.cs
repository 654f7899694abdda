using KvMessages.Peer;
using KvMessages.Wire;

namespace KvSimulation.Running;

/// <summary>
/// The machines that run on a wrong folder. Such a node cannot know that before a member calls it. Until then clients
/// ask it only what it cannot answer alone.
/// </summary>
internal sealed class Strays(SimulationWorld world, StoredRings rings)
{
    /// <summary>In this time a node that is not paused acts on a message.</summary>
    private static readonly TimeSpan Reaction = TimeSpan.FromMilliseconds(500);

    private readonly List<Machine> _machines = [];
    private readonly Dictionary<SimulatedProcess, TimeSpan> _called = [];

    public bool Contains(Machine machine) => _machines.Contains(machine);

    public void Add(Machine machine)
    {
        if (_machines.Count == 0)
            world.Network.Received += Receive;
        _machines.Add(machine);
    }

    public void Remove(Machine machine)
    {
        _machines.Remove(machine);
        _called.Clear();
        // Looking into every frame is slow.
        if (_machines.Count == 0)
            world.Network.Received -= Receive;
    }

    /// <summary>Whether this run of the node has been told that it is a member of another ring.</summary>
    public bool IsCalled(Machine machine) => machine.Hardware.Process is { IsStopped: false } process
        && _called.TryGetValue(process, out var at) && world.Now - Reaction > at
        && world.Now - Reaction > process.GoesOnSince;

    /// <summary>Those that are up, and have no excuse for a wrong answer.</summary>
    /// <param name="isQuorum">Whether the request needs a majority of replicas.</param>
    public IEnumerable<Machine> Accountable(bool isQuorum) => _machines.Where(machine =>
        machine.Node is { } node && (IsCalled(machine) || (isQuorum && node.Replication.Ring.Members.Length > 1)));

    private void Receive(SimulatedProcess process, RemoteMessage message)
    {
        if (_machines.Find(machine => machine.Hardware.Process == process) is not { } stray
            || message.SerializerId != KvSerializer.Id
            || KvSerializer.Read(message.Payload.ToByteArray(), message.Manifest) is not RingNews news)
            return;
        var ring = RingText.Read(news.State);
        if (ring.Identity == rings.Merged.Identity && ring.Identity != StoredRings.OnDisk(stray)?.Identity
            && ring.Find(stray.Address) is { Status: RingStatus.Up, First: > 0 })
            _called.TryAdd(process, world.Now);
    }
}
