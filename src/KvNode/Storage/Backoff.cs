namespace KvNode.Storage;

/// <summary>The pause before a retry, which doubles with each consecutive failure.</summary>
internal sealed class Backoff(TimeSpan min, TimeSpan max)
{
    private const int MaxDoublings = 30;

    private int _failures;

    public TimeSpan Next()
    {
        var pause = min * Math.Pow(2, Math.Min(_failures++, MaxDoublings));
        return pause < max ? pause : max;
    }

    /// <summary>Call after a success.</summary>
    public void Reset() => _failures = 0;
}
