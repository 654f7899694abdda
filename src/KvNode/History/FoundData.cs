using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>The data that a start has found, compared with the folder's history.</summary>
internal sealed class FoundData
{
    private readonly FolderHistory _history;
    private readonly FolderHistory? _copy;
    private readonly string _table;
    private readonly bool _isAlone;
    private JournalPosition _end;

    /// <param name="copy">The database's copy of the history; null without a database.</param>
    /// <param name="table">The id of the entry table.</param>
    /// <param name="isAlone">Whether the node is the only member, so that nobody can refill it.</param>
    public FoundData(FolderHistory history, FolderHistory? copy, string table, bool isAlone)
    {
        (_history, _copy, _table, _isAlone) = (history, copy, table, isAlone);
        Journal = new JournalProgress(table, Compare);
    }

    /// <summary>For the journal, whose recovery completes the comparison.</summary>
    public JournalProgress Journal { get; }

    /// <inheritdoc cref="FolderHistory.WhyLost"/>
    public string? WhyLost { get; private set; }

    /// <summary>The history that describes the entries. The folder's does not if they were replaced.</summary>
    public FolderHistory Past =>
        _copy ?? (_history.Runs.IsEmpty || _history.Table == _table ? _history : FolderHistory.None);

    /// <summary>The history with this run. A new folder continues that of its database.</summary>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    public FolderHistory Begin(string address, long now)
    {
        var runs = _history.Runs.IsEmpty ? Past.Runs : _history.Runs;
        var isIntact = WhyLost is null && !_history.Runs.IsEmpty;
        return (_history with { Address = address, Table = _table, Runs = runs }).Begin(now, _end, isIntact);
    }

    private void Compare(JournalPosition end)
    {
        (_end, WhyLost) = (end, _history.WhyLost(_table, end, _copy));
        if (WhyLost is not null && _isAlone)
        {
            throw new EntryTableException(
                $"this node has lost data, and has no peer to refill it: {WhyLost}. Put back the original data, or "
                + "restore a backup. To continue with the data as it is, delete the file 'history' in the data folder");
        }
    }
}
