using Akka.Actor;

namespace KvMessages.Client;

/// <summary>What the reader of a range tells its stream.</summary>
public closed record RangeDemand : INoSerializationVerificationNeeded;

/// <summary>
/// Asks for the next chunk once the previous one is sent. The answer is a <see cref="RangeChunk"/>, or says why the
/// range cannot be completed.
/// </summary>
public sealed record NextChunk : RangeDemand
{
    public static NextChunk Instance { get; } = new();
}

/// <summary>Tells the stream that its reader has stopped.</summary>
public sealed record EndRange : RangeDemand
{
    public static EndRange Instance { get; } = new();
}
