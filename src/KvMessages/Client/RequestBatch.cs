using Akka.Actor;

namespace KvMessages.Client;

/// <summary>
/// Requests for one key each, which start together. Each is admitted, run and answered as if it had come alone.
/// </summary>
internal sealed record RequestBatch(IReadOnlyList<BatchedRequest> Requests) : INoSerializationVerificationNeeded;

/// <param name="ReplyTo">Receives the request's <see cref="ClientReply"/>.</param>
internal readonly record struct BatchedRequest(ClientRequest Request, IActorRef ReplyTo);
