using Google.Protobuf;

namespace Simulator;

/// <summary>A message of an actor to one of another node, as its serializer has written it.</summary>
/// <param name="Sender">The path of the sender; empty if it has none.</param>
internal readonly record struct RemoteMessage(string Sender, int SerializerId, string Manifest, ByteString Payload)
{
    /// <summary>The machine at the other end of the connection on which it is sent or received.</summary>
    public SimulatedNode? Peer { get; init; }
}
