using Akka.Configuration;
using Akka.Remote.Transport;
using KvNode.Remoting.Sockets;

namespace KvNode.MultiNode.Support;

/// <summary>
/// Dials each peer at the port that the key <c>detours</c> gives for the port in its name. So data folders whose ring
/// names fixed ports can be opened on free ones.
/// </summary>
internal sealed class DetourTransport : Transport, IDisposable
{
    private readonly SocketTransport _sockets;

    public DetourTransport(ActorSystem system, Config config)
    {
        (System, Config, _sockets) = (system, config, new SocketTransport(system, config));
        SchemeIdentifier = _sockets.SchemeIdentifier;
        MaximumPayloadBytes = _sockets.MaximumPayloadBytes;
    }

    public override bool IsResponsibleFor(Address remote) => true;

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen() => _sockets.Listen();

    public override Task<AssociationHandle> Associate(Address remoteAddress) =>
        _sockets.AssociateAsync(remoteAddress, Config.GetInt($"detours.{remoteAddress.Port}"));

    public override Task<bool> Shutdown() => _sockets.Shutdown();

    public void Dispose() => _sockets.Dispose();
}
