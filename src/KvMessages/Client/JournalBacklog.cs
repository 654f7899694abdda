namespace KvMessages.Client;

/// <summary>Lets the journal hold back clients' large values while it is behind. Only the journal writes it.</summary>
internal sealed class JournalBacklog
{
    private bool _isFull;

    public event Action? Drained;

    public bool IsFull
    {
        get => Volatile.Read(ref _isFull);
        set
        {
            if (_isFull != value && Interlocked.Exchange(ref _isFull, value))
                Drained?.Invoke();
        }
    }
}
