using KvNode.Storage.Stores;

namespace KvNode.History;

/// <summary>
/// Keeps the history in the data folder and, if the entries are in a database, a copy there. Comparing the two shows
/// when either the folder or the database was rolled back. Not thread-safe.
/// </summary>
/// <param name="folder">Null = the storage keeps no history.</param>
/// <param name="table">Null = the entries are in the data folder.</param>
internal sealed class HistoryStores(ITextStore? folder, ITableHistory? table)
{
    /// <summary>The last <see cref="FolderHistory.Serial"/> that the database is known to have had.</summary>
    private long _serial;

    /// <summary>The copy that <see cref="IsTableRolledBack"/> has checked last.</summary>
    private string? _checkedCopy;

    /// <summary>The serial of the folder's last save in this run; null before the first.</summary>
    private long? _savedSerial;

    private bool _hasPassedCheck;

    public bool KeepsHistory => folder is not null;

    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public FolderHistory Load() => HistoryText.Read(folder?.Load());

    /// <returns>Null without a database.</returns>
    /// <exception cref="IOException">It cannot be read.</exception>
    public FolderHistory? LoadCopy()
    {
        var copy = table is null ? null : HistoryText.Read(table.Load());
        _serial = copy?.Serial ?? 0;
        return copy;
    }

    /// <summary>
    /// Whether the database has gone back to an older copy of the history, as after a failover to a lagging server.
    /// </summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public bool IsTableRolledBack()
    {
        _hasPassedCheck = false;
        _checkedCopy = table?.Load();
        var serial = HistoryText.Read(_checkedCopy).Serial;
        // A save that was reported as failed may have been committed.
        _serial = Math.Max(_serial, serial);
        _hasPassedCheck = serial == _serial;
        return !_hasPassedCheck;
    }

    /// <exception cref="IOException">The folder may still have the previous history.</exception>
    public void Save(FolderHistory history)
    {
        // No copy follows a failed check. A higher serial would make a database that lacks only its last copy of the
        // history look as if it had lost entries.
        if (_hasPassedCheck || _savedSerial is null)
            _savedSerial = table is null ? 0 : _serial + 1;
        folder?.Save((history with { Serial = _savedSerial.Value }).ToString());
    }

    /// <summary>Saves the database's copy. Call it after <see cref="Save"/>, with the same history.</summary>
    /// <returns>False if the copy has changed since <see cref="IsTableRolledBack"/>.</returns>
    /// <exception cref="IOException">The database may still have the previous copy.</exception>
    public bool TrySaveCopy(FolderHistory history)
    {
        if (table is null)
            return true;
        if (!table.TryReplace(_checkedCopy, (history.ForDatabase with { Serial = _serial + 1 }).ToString()))
            return false;
        _serial++;
        return true;
    }
}
