namespace KvMessages.Peer;

/// <summary>
/// A batch of replica requests and replies between two nodes; batching shares the fixed cost of a remote message.
/// <c>ParcelWriter</c> writes it, <c>ParcelReader</c> reads it.
/// </summary>
/// <param name="Bytes">In the format of kv.proto. Nobody may change them.</param>
public sealed record Parcel(ReadOnlyMemory<byte> Bytes);
