using System.Collections.Concurrent;

namespace KvNode.Replica.Journaling;

/// <summary>
/// The answers that a <see cref="SyncGate"/> holds back until the next sync. They wait outside the
/// <see cref="JournalSyncer"/>, so that its restart loses none. Any thread may add answers.
/// </summary>
internal sealed class HeldAnswers
{
    private readonly ConcurrentQueue<(object Answer, IActorRef Asker, IActorRef? Sender)> _waiting = new();

    public int Count => _waiting.Count;

    public void Add(object answer, IActorRef asker, IActorRef? sender) => _waiting.Enqueue((answer, asker, sender));

    /// <summary>Sends the oldest answers.</summary>
    /// <param name="count">The <see cref="Count"/> before the sync began.</param>
    /// <param name="fault">Why the askers get a failure instead; null if the sync has succeeded.</param>
    public void Release(int count, string? fault)
    {
        for (var left = count; left > 0 && _waiting.TryDequeue(out var held); left--)
            held.Asker.Tell(fault is null ? held.Answer : new ReplicaFailed(fault), held.Sender);
    }
}
