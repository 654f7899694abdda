using Akka.Actor;

namespace KvNode.Hints;

/// <summary>The messages with which a <see cref="HandoffManager"/> hands over hints when its node stops.</summary>
internal abstract record HandoffMessage : INoSerializationVerificationNeeded;

/// <summary>Deliver as much as possible now: the node stops. The answer is <see cref="HandedOver"/>.</summary>
internal sealed record HandOver : HandoffMessage;

/// <summary>Nothing more can be delivered.</summary>
internal sealed record HandedOver : HandoffMessage;

/// <summary>Switches a <see cref="HintDelivery"/> to the highest rate, because a node is waiting for it.</summary>
internal sealed record Hurry : HandoffMessage;
