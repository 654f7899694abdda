using Akka.Dispatch.SysMsg;

// Its full name is a category in the log, so it keeps its namespace.
namespace KvNode.Runtime;

/// <summary>
/// The parent of the short-lived actors that one actor starts. Akka keeps an actor's children in an immutable tree, and
/// reports each start and end through that actor's mailbox, which costs a GET a tenth of its time. This parent does the
/// same bookkeeping on the child's thread. Selections do not find its children.
/// </summary>
/// <param name="owner">Gets what the children tell their parent. It must call <see cref="Stop"/> when it stops.</param>
internal sealed class RequestParent(RequestActors actors, IActorRef owner) : ReplyRef
{
    /// <summary>By the number in their path. Also the lock.</summary>
    private readonly Dictionary<long, (IInternalActorRef Actor, IDisposable? Held)> _children = [];

    private TaskCompletionSource? _ended;

    /// <param name="context">The owner's context.</param>
    public RequestParent(IActorContext context)
        : this(RequestActors.Of(context.System), context.Self)
    {
    }

    /// <summary>The children that have not terminated.</summary>
    public int Count
    {
        get
        {
            lock (_children)
                return _children.Count;
        }
    }

    /// <summary>Completes when no child is left, after the last one's <c>PostStop</c>.</summary>
    public Task Ended
    {
        get
        {
            lock (_children)
            {
                return _children.Count == 0
                    ? Task.CompletedTask
                    : (_ended ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            }
        }
    }

    protected override IActorRef Owner => owner;

    /// <param name="held">Disposed when the actor has ended, however it ends.</param>
    /// <param name="inPool">Its work takes too long for a loop.</param>
    public IActorRef Spawn(Props props, IDisposable? held = null, bool inPool = false)
    {
        var child = actors.Create(this, props, inPool);
        lock (_children)
            _children.Add(child.Path.Uid, (child, held));
        child.Start();
        return child;
    }

    /// <summary>Stops the children, without waiting for them.</summary>
    public override void Stop()
    {
        IInternalActorRef[] children;
        lock (_children)
            children = _children.Count == 0 ? [] : [.. _children.Values.Select(child => child.Actor)];
        foreach (var child in children)
            child.Stop();
    }

    public override void SendSystemMessage(ISystemMessage message)
    {
        if (message is DeathWatchNotification ended)
        {
            Remove(ended.Actor);
        }
        else if (message is Failed failed)
        {
            // A restart would lose the child's requests and replies.
            actors.Report(failed.Child, failed.Cause);
            ((IInternalActorRef)failed.Child).Stop();
        }
    }

    protected override void OnMessage(object message, IActorRef? sender) => owner.Tell(message, sender);

    private void Remove(IActorRef child)
    {
        lock (_children)
        {
            _children.Remove(child.Path.Uid, out var ended);
            ended.Held?.Dispose();
            if (_children.Count > 0)
                return;
            _ended?.SetResult();
            _ended = null;
        }
    }
}
