namespace KvNode.Tests.Ring;

/// <summary>A ring in memory, on a disk that may be full.</summary>
internal sealed class MemoryRing : IRingStore
{
    private volatile string? _state;

    public volatile bool IsFull;

    public string? Load() => _state;

    public void Save(string state)
    {
        if (IsFull)
            throw new IOException("No space left on device");
        _state = state;
    }
}
