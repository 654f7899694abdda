using Akka.Actor;

namespace KvNode.Hints;

/// <summary>What the end of a node has a <see cref="HintKeeper"/> do.</summary>
internal abstract record HintKeeperMessage : INoSerializationVerificationNeeded;

/// <summary>The node stops: deliver now what can be. The answer is <see cref="HandedOver"/>.</summary>
internal sealed record HandOver : HintKeeperMessage;

/// <summary>Nothing more can be delivered.</summary>
internal sealed record HandedOver : HintKeeperMessage;

/// <summary>To a <see cref="HintDelivery"/>: somebody waits for its end.</summary>
internal sealed record Hurry : HintKeeperMessage;
