namespace KvNode.Runtime;

/// <summary>
/// Makes an actor that lives for one request. <c>Props.Create</c> would build and read an expression for each.
/// </summary>
/// <typeparam name="TActor">Its type.</typeparam>
internal interface IActorProducer<TActor> : IIndirectActorProducer
    where TActor : ActorBase
{
    Type IIndirectActorProducer.ActorType => typeof(TActor);

    void IIndirectActorProducer.Release(ActorBase actor)
    {
        // The actor releases its own resources when it stops.
    }
}
