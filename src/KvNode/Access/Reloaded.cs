namespace KvNode.Access;

/// <summary>The last good value of files that may change. Polls must not overlap; any thread may read.</summary>
internal sealed class Reloaded<TFiles, TValue>
    where TValue : class
{
    /// <summary>Rejected files are tried again after this many polls, since a certificate may become valid.</summary>
    private const int RetryPolls = 10;

    private readonly Func<TFiles> _read;
    private readonly Func<TFiles, TValue?, TValue> _load;
    private volatile TValue _value;
    private TFiles _seen;
    private TFiles _judged;
    private long _polls;

    /// <param name="load">Also gets the value in use, if there is one.</param>
    /// <param name="fallback">Makes the first value from the reason why the first files are bad.</param>
    /// <exception cref="SettingsException">The first files are bad, and there is no fallback.</exception>
    public Reloaded(Func<TFiles> read, Func<TFiles, TValue?, TValue> load, Func<string, TValue>? fallback = null)
    {
        _read = read;
        _load = load;
        _seen = _judged = read();
        try
        {
            _value = load(_seen, null);
        }
        catch (SettingsException e) when (fallback is not null)
        {
            _value = fallback(e.Message);
            IsStale = true;
        }
    }

    public TValue Value => _value;

    /// <summary>The files are bad, and <see cref="Value"/> comes from earlier ones.</summary>
    public bool IsStale { get; private set; }

    /// <param name="isForced">Takes the files to be complete, and judges even unchanged ones.</param>
    /// <param name="rejected">Hears the reason, once for each bad content.</param>
    /// <returns>Whether there is a new value.</returns>
    public bool Poll(bool isForced, Action<string> rejected)
    {
        var before = _seen;
        _seen = _read();
        if (isForced)
            return Judge(rejected);
        // Files count only when two polls agree: the first half of a file may be valid by itself.
        if (!Equals(_seen, before))
            return false;
        var isNew = !Equals(_seen, _judged);
        var isRetry = IsStale && ++_polls % RetryPolls == 0;
        return (isNew || isRetry) && Judge(isNew ? rejected : null);
    }

    private bool Judge(Action<string>? rejected)
    {
        _judged = _seen;
        try
        {
            // A full fence: whoever subscribes to NodeAccess.Changed just now is either told, or reads the new value.
            Interlocked.Exchange(ref _value, _load(_seen, _value));
            IsStale = false;
        }
        catch (SettingsException e)
        {
            IsStale = true;
            rejected?.Invoke(e.Message);
        }

        return !IsStale;
    }
}
