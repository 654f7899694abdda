using KvPlatform.Loops;

namespace KvNode.Clock;

/// <summary>
/// The time below which all of a node's versions lie, in milliseconds since the Unix epoch. It is saved before it is
/// used, and never decreases. Safe to use from many threads; reading it takes no lock.
/// </summary>
/// <param name="clock">Returns the clock's time and that of its last version. Called before each save.</param>
/// <exception cref="IOException">The ceiling cannot be read.</exception>
/// <exception cref="InvalidDataException">It is damaged.</exception>
internal sealed class Ceiling(ICeilingStore store, ClockSettings settings, Func<(long Now, long Last)> clock)
{
    /// <summary>
    /// Room above the last version when the ceiling is ahead of the wall clock already. Small, since a node that
    /// crashes again and again starts that much further ahead each time.
    /// </summary>
    private const long RoomMilliseconds = 100;

    private readonly long _window = (long)settings.CeilingWindow.TotalMilliseconds;
    private long _value = store.Load();
    private volatile bool _isHung;

    public long Value => Volatile.Read(ref _value);

    /// <summary>Why the last save failed; null if it did not.</summary>
    public string? Fault { get; private set; }

    /// <summary>Held during each save.</summary>
    public Lock Saving { get; } = new();

    /// <summary>The time between two calls of <see cref="KeepAhead"/>.</summary>
    public TimeSpan Period { get; } = settings.CeilingWindow / 3;

    /// <summary>Extends the ceiling before it is reached, so that no request has to wait for a save.</summary>
    /// <param name="last">The time of the last version, if that may be later than <paramref name="now"/>.</param>
    /// <remarks>Each call saves, also one that comes a little early: a save then has two periods to finish.</remarks>
    public void KeepAhead(long now, long last = 0) => TryExtend(Math.Max(last, now + _window * 5 / 6));

    /// <summary>Brings the ceiling above <paramref name="needed"/>. False if it cannot be saved.</summary>
    public bool TryExtend(long needed)
    {
        if (needed < Value)
            return true;
        if (!TryEnter())
            return false;
        try
        {
            if (needed < _value)
                return true;
            var (now, last) = clock();
            var target = Math.Max(now + _window, Math.Max(needed, last) + RoomMilliseconds);
            if (!TrySave(() => store.Save(target)))
                return false;
            Volatile.Write(ref _value, target);
            return true;
        }
        finally
        {
            Saving.Exit();
        }
    }

    /// <summary>
    /// Enters <see cref="Saving"/>, unless a save hangs. If each caller waited for a frozen disk, the pool would run
    /// out of threads, and the node would answer no health checks. A loop goes on without its caller.
    /// </summary>
    public bool TryEnter()
    {
        var patience = _isHung ? TimeSpan.Zero : settings.SaveTimeout;
        if (patience != TimeSpan.Zero)
            Loop.StepAside();
        if (Saving.TryEnter(patience))
            return true;
        _isHung = true;
        Fault = "the disk does not answer";
        return false;
    }

    /// <summary>Runs a save that versions depend on. Its failure becomes the <see cref="Fault"/>.</summary>
    public bool TrySave(Action save)
    {
        Loop.StepAside();
        lock (Saving)
        {
            try
            {
                save();
                Fault = null;
                return true;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                Fault = e.Message;
                return false;
            }
            finally
            {
                _isHung = false;
            }
        }
    }
}
