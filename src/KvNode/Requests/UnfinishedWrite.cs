using Akka.Actor;
using KvMessages.Client;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>A plain write that a ballot may have built on. Only another ballot can tell, and finish it.</summary>
/// <param name="Version">The only version of the write that may still surface.</param>
/// <param name="Ring">The ring in which that was sent; null if it was sent in several.</param>
/// <param name="Until">The request's deadline, by the actor system's monotonic clock.</param>
internal sealed record UnfinishedWrite(
    ClientRequest Request, IActorRef ReplyTo, Version Version, HashRing? Ring, TimeSpan Until);
