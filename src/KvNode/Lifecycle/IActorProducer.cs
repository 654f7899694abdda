using Akka.Actor;

namespace KvNode.Lifecycle;

/// <summary>What an actor is made for, and makes it.</summary>
/// <typeparam name="TActor">Its type.</typeparam>
internal interface IActorProducer<TActor> : IIndirectActorProducer
    where TActor : ActorBase
{
    Type IIndirectActorProducer.ActorType => typeof(TActor);

    void IIndirectActorProducer.Release(ActorBase actor)
    {
        // What an actor holds it gives back itself, when it stops.
    }
}
