using Akka.Configuration;
using Akka.Remote.Transport;

namespace Simulator;

/// <summary>
/// The transport of a simulated system: connections over the world's network. Everything above it, from the handshake
/// to the quarantine, is the code that runs over TCP.
/// </summary>
internal sealed class SimulatedTransport : Transport
{
    private readonly TimeSpan _connectionTimeout;
    private readonly TaskCompletionSource<IAssociationEventListener> _listener = new();
    private Address? _address;

    public SimulatedTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "tcp";
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size", null)
            ?? throw new SimulationException("the configuration of the transport has no maximum-frame-size");
        _connectionTimeout = config.GetTimeSpan("connection-timeout", null);
        Process = SimulatedNode.Of(system.Settings.Config).Process;
    }

    public SimulatedProcess Process { get; }

    private SimulatedNetwork Network => Process.World.Network;

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var host = Config.GetString("public-hostname", "") is { Length: > 0 } name
            ? name
            : Config.GetString("hostname", "");
        var port = Network.Listen(this, Process, host, Config.GetInt("port", 0));
        _address = new Address(SchemeIdentifier, System.Name, host, port);
        return Task.FromResult((_address, _listener));
    }

    public override bool IsResponsibleFor(Address remote) => true;

    public override Task<bool> Shutdown()
    {
        Network.StopListening(this);
        return Task.FromResult(true);
    }

    public override Task<AssociationHandle> Associate(Address remoteAddress) =>
        Network.NodeAt(remoteAddress) is { } node
            ? new SimulatedDial(Process, _address!, remoteAddress, node).Start(_connectionTimeout)
            : Task.FromException<AssociationHandle>(new InvalidAssociationException(
                $"{remoteAddress.Host}:{remoteAddress.Port} is nobody's address (simulated)"));

    /// <summary>Somebody has made a connection to it, which waits until it is listened to.</summary>
    public void Accept(AssociationHandle connection) => Process.MakeReady(new ActionRunnable(() =>
        _listener.Task.ContinueWith(
            listener => listener.Result.Notify(new InboundAssociation(connection)),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default)));
}
