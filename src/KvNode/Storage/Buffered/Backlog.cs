namespace KvNode.Storage.Buffered;

/// <summary>Counts the pending requests of a <see cref="RowLoader"/>. Thread-safe.</summary>
internal sealed class Backlog
{
    private int _waiting;

    public int Waiting => Volatile.Read(ref _waiting);

    public void Add() => Interlocked.Increment(ref _waiting);

    public void Done(int returned) => Interlocked.Add(ref _waiting, -returned);
}
