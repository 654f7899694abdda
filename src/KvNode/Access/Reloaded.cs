using KvNode.Settings;

namespace KvNode.Access;

/// <summary>The last good value of files that may change. One thread polls; any may read the value.</summary>
internal sealed class Reloaded<TFiles, TValue>
    where TFiles : IEquatable<TFiles>
    where TValue : class
{
    /// <summary>Rejected files are tried again after this many polls, since a certificate may become valid.</summary>
    private const int RetryPolls = 10;

    private readonly Func<TFiles> _read;
    private readonly Func<TFiles, TValue> _load;
    private volatile TValue _value;
    private TFiles _seen;
    private TFiles _judged;
    private long _polls;

    /// <exception cref="SettingsException">Thrown by <paramref name="load"/> for bad files.</exception>
    public Reloaded(Func<TFiles> read, Func<TFiles, TValue> load)
    {
        (_read, _load) = (read, load);
        _seen = _judged = read();
        _value = load(_seen);
    }

    public TValue Value => _value;

    /// <summary>The files are bad, and <see cref="Value"/> comes from earlier ones.</summary>
    public bool IsStale { get; private set; }

    /// <param name="rejected">Hears the reason, once for each bad content.</param>
    /// <returns>Whether there is a new value.</returns>
    public bool Poll(Action<string> rejected)
    {
        var before = _seen;
        _seen = _read();
        // Files count only when two polls agree: the first half of a file may be valid by itself.
        if (!_seen.Equals(before))
            return false;
        var isNew = !_seen.Equals(_judged);
        var isRetry = IsStale && ++_polls % RetryPolls == 0;
        return (isNew || isRetry) && Judge(isNew ? rejected : null);
    }

    /// <summary>Like <see cref="Poll"/>, but takes the files to be complete, and loads even unchanged ones.</summary>
    public bool Force(Action<string> rejected)
    {
        _seen = _read();
        return Judge(rejected);
    }

    private bool Judge(Action<string>? rejected)
    {
        _judged = _seen;
        try
        {
            (_value, IsStale) = (_load(_seen), false);
        }
        catch (SettingsException e)
        {
            IsStale = true;
            rejected?.Invoke(e.Message);
        }

        return !IsStale;
    }
}
