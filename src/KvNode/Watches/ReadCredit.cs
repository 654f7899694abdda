namespace KvNode.Watches;

/// <summary>
/// The extra reads that a stream has earned. Writers may have a thousand writes under way, and a stream with only its
/// ordinary reads falls behind them. So each reported commit pays for one extra read, which the watches of its key
/// divide among themselves. Admission limits the commits, and thereby these reads. Listings and expiries pass no
/// admission, and earn none. A thousand streams together earn no more than one stream does. Credit counts no bytes,
/// so it is spent only on values that were reported as small.
/// </summary>
internal sealed class ReadCredit
{
    /// <summary>The reads that a watch may have open without credit.</summary>
    public const int OrdinaryReads = 32;

    private double _reads;

    /// <summary>Whether more commits were reported than the ordinary reads take at once.</summary>
    public bool IsAmple => _reads > OrdinaryReads;

    /// <param name="watches">How many watches the commit was reported to.</param>
    public void Earn(int watches) => _reads += 1.0 / watches;

    /// <returns>False if no whole read is left.</returns>
    public bool TrySpend()
    {
        if (_reads < 1)
            return false;
        _reads--;
        return true;
    }

    /// <summary>Credit is only for a backlog, so a watch without one saves none.</summary>
    public void Clear() => _reads = 0;
}
