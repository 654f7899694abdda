namespace Akka.Kv.Client.Batches;

/// <summary>Counts the requests of one batch in which an operation was served.</summary>
internal sealed class BatchProgress
{
    private int _served;

    public int Served => Volatile.Read(ref _served);

    public void Advance() => Interlocked.Increment(ref _served);
}
