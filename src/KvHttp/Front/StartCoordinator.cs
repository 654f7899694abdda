using Akka.Actor;
using KvMessages.Client;

namespace KvHttp.Front;

/// <summary>Starts the coordinator of a request.</summary>
/// <param name="context">The context of the coordinator's parent.</param>
/// <param name="replyTo">Receives the coordinator's reply.</param>
public delegate IActorRef StartCoordinator(IActorContext context, ClientRequest request, IActorRef replyTo);
