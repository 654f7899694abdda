namespace KvNode.Storage.Tables;

/// <summary>
/// Notices that a database has lost a commit that it had confirmed. Each such commit raises a serial number, which the
/// database stores. A failover or a restore loses only the latest commits, so a database that has the last confirmed
/// serial has every commit before it too. Not thread-safe.
/// </summary>
internal sealed class CommitSerials
{
    private long _issued;

    /// <summary>The serial of the last commit that the node relies on; 0 before the first.</summary>
    public long Confirmed { get; private set; }

    /// <summary>Why the node must stop; null while no commit is missing. A loss is final.</summary>
    public string? Loss { get; private set; }

    /// <param name="stored">The database's serial.</param>
    /// <param name="expected">A value of <see cref="Confirmed"/> whose commit came before that read.</param>
    public void Check(long stored, long expected)
    {
        if (stored < expected)
        {
            Loss ??= "the database lost commits while the node was running, as in a failover or a restore: it had "
                + $"confirmed commit {expected}, but now ends with commit {stored}. Restart the node";
        }
    }

    /// <summary>
    /// Returns the serial for the next commit, which must not be made after a <see cref="Loss"/>. No serial is issued
    /// twice, or a failed commit that has reached one server could pass for a confirmed commit on another.
    /// </summary>
    /// <param name="stored">The database's serial, which stays locked until that commit.</param>
    public long Issue(long stored)
    {
        Check(stored, Confirmed);
        return _issued = Math.Max(_issued, stored) + 1;
    }

    public void Confirm(long serial) => Confirmed = Math.Max(Confirmed, serial);
}
