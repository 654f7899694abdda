namespace KvNode.Replica;

/// <summary>
/// Requests for one node that pass from actor to actor as one message. Each is still admitted, decided and answered on
/// its own, so none waits for another. A list never leaves its node: a link packs its requests into parcels.
/// </summary>
internal sealed record RequestList(List<(ReplicaRequest Request, IActorRef Asker)> Items);
