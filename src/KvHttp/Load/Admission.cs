namespace KvHttp.Load;

/// <summary>Bounds the requests that wait for the front: a request enters, or is turned away at once.</summary>
internal sealed class Admission(int limit)
{
    private int _inside;

    /// <summary>Lowering the limit does not evict admitted requests.</summary>
    public int Limit { get; set; } = limit;

    public int Inside => Volatile.Read(ref _inside);

    /// <summary>True: the caller must <see cref="Leave"/>.</summary>
    public bool TryEnter()
    {
        if (Interlocked.Increment(ref _inside) <= Limit)
            return true;
        Leave();
        return false;
    }

    public void Leave() => Interlocked.Decrement(ref _inside);
}
