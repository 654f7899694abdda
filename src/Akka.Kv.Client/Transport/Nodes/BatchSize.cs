namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The limit on the bytes of one request of a batch. A request must cross the link within an attempt timeout, so the
/// client's batches share what earlier requests have shown.
/// </summary>
internal sealed class BatchSize(TimeSpan attemptTimeout)
{
    /// <summary>A quarter of the usual limit, since a node with little memory takes less.</summary>
    public const int Max = 1 << 20;

    /// <summary>A request up to this size does not time out because of its size.</summary>
    private const int Min = 4 << 10;

    private readonly Lock _gate = new();

    public int Limit { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); } = Max;

    public void Record(int bytes, TimeSpan took, bool isServed)
    {
        // Twice the bytes would still have been in time.
        var isQuick = took <= attemptTimeout * 0.4;
        lock (_gate)
        {
            if (isServed && isQuick)
                Limit = (int)Math.Clamp(2L * bytes, Limit, Max);
            else if (!isServed && !isQuick && bytes > Min)
                Limit = Math.Clamp(bytes / 4, Min, Limit);
        }
    }

    /// <summary>For a batch that leaves its caller nothing to repeat. A timeout may have had any cause.</summary>
    public void Recover()
    {
        lock (_gate)
            Limit = Max;
    }
}
