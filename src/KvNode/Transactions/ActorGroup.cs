using KvNode.Runtime;

namespace KvNode.Transactions;

/// <summary>
/// The parent of the actors of all procedures and their steps. Those actors start each other, so the group must refuse
/// new ones after <see cref="Stop"/>. Thread-safe.
/// </summary>
internal sealed class ActorGroup(ActorSystem system)
{
    private readonly RequestParent _parent = new(RequestActors.Of(system), ((ExtendedActorSystem)system).Guardian);
    private volatile bool _isStopped;

    public bool IsStopped => _isStopped;

    /// <inheritdoc cref="RequestParent.Ended"/>
    public Task Ended => _parent.Ended;

    /// <inheritdoc cref="RequestParent.Spawn" path="/param"/>
    /// <returns><see cref="ActorRefs.Nobody"/> once the group is stopped.</returns>
    public IActorRef Spawn(Props props, IDisposable? held = null, bool inPool = false)
    {
        IActorRef actor = ActorRefs.Nobody;
        if (_isStopped)
            held?.Dispose();
        else
            actor = _parent.Spawn(props, held, inPool);
        if (_isStopped)
            _parent.Stop();
        return actor;
    }

    public void Stop()
    {
        _isStopped = true;
        _parent.Stop();
    }
}
