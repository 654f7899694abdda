using System.Collections.Concurrent;
using KvNode.Storage;

namespace KvNode.Ranges;

/// <summary>Keeps a few idle readers of the entry table, because opening one takes time.</summary>
/// <param name="table">What they read.</param>
/// <param name="capacity">The most idle readers to keep.</param>
internal sealed class ReaderPool(IEntryTable table, int capacity) : IDisposable
{
    private readonly ConcurrentStack<IEntryReader> _idle = [];
    private volatile bool _disposed;
    private int _pinned;

    /// <exception cref="EntryTableException">No reader is idle, and opening one fails.</exception>
    public IEntryReader Rent() => _idle.TryPop(out var reader) ? reader : table.OpenScanner();

    /// <summary>Takes back a reader that has not failed and has no open scan.</summary>
    public void Return(IEntryReader reader)
    {
        if (_disposed || _idle.Count >= capacity)
            reader.Dispose();
        else
            _idle.Push(reader);
    }

    /// <summary>Asks to keep a reader and its snapshot between pages. On true, <see cref="Unpin"/> later.</summary>
    public bool TryPin(int limit)
    {
        if (Interlocked.Increment(ref _pinned) <= limit)
            return true;
        Unpin();
        return false;
    }

    public void Unpin() => Interlocked.Decrement(ref _pinned);

    public void Dispose()
    {
        _disposed = true;
        while (_idle.TryPop(out var reader))
            reader.Dispose();
    }
}
