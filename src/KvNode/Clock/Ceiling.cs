namespace KvNode.Clock;

/// <summary>
/// The time below which all of a node's versions lie, in milliseconds since the Unix epoch. It is saved before it is
/// used, and never decreases. Safe to use from many threads; reading it takes no lock.
/// </summary>
/// <param name="next">Given a time that the ceiling has to exceed, chooses the new ceiling.</param>
/// <exception cref="IOException">The ceiling cannot be read.</exception>
/// <exception cref="InvalidDataException">It is damaged.</exception>
internal sealed class Ceiling(ICeilingStore store, Func<long, long> next)
{
    private long _value = store.Load();

    public long Value => Volatile.Read(ref _value);

    /// <summary>Why the last save failed; null if it did not.</summary>
    public string? Fault { get; private set; }

    /// <summary>Held during each save.</summary>
    public Lock Saving { get; } = new();

    /// <summary>Brings the ceiling above <paramref name="needed"/>. False if it cannot be saved.</summary>
    public bool TryExtend(long needed)
    {
        if (needed < Value)
            return true;
        lock (Saving)
        {
            if (needed < _value)
                return true;
            var target = next(needed);
            if (!TrySave(() => store.Save(target)))
                return false;
            Volatile.Write(ref _value, target);
            return true;
        }
    }

    /// <summary>Runs a save that versions depend on. Its failure becomes the <see cref="Fault"/>.</summary>
    public bool TrySave(Action save)
    {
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
        }
    }
}
