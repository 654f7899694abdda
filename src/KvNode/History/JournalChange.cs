using KvNode.Files;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Journals;

namespace KvNode.History;

/// <summary>
/// Moves a data folder's events to the other kind of journal, before its node starts. They keep their name and numbers,
/// so every later check sees what it would have seen. The old journal counts until the format file says otherwise,
/// which it does only once the new one is durable.
/// </summary>
/// <param name="isSynced">Whether the old journal cannot have lost events that the state holds.</param>
internal sealed class JournalChange(DataFolder folder, FolderJournal old, bool isSynced)
{
    private readonly FolderJournal _new = old.Other;

    /// <param name="openState">Told whether the state must exist.</param>
    /// <exception cref="IOException">The folder may still have its old journal.</exception>
    /// <exception cref="InvalidDataException">Its history is damaged.</exception>
    public void Run(Func<bool, IDirectTable> openState)
    {
        if (folder.IsFormat2)
            throw Refusal("the data folder has to be migrated from release 1.0.0 first");
        TableOrigin.CheckFiles(folder.Path);
        // SQLite would drop what follows damage in its log.
        if (old is { Kind: JournalKind.Sqlite, Exists: true })
            old.PrepareSqlite(isSynced);
        using (var events = old.Exists ? old.Snapshot() : null)
        {
            var journal = Check(events, openState);
            Copy(journal, events);
        }

        folder.UseSegments(_new.Kind == JournalKind.Segments);
        old.Delete();
    }

    /// <summary>After a change, putting back the right files would no longer help.</summary>
    /// <param name="events">Null if the journal is missing.</param>
    /// <returns>The name of the state's journal.</returns>
    private string Check(IJournalSnapshot? events, Func<bool, IDirectTable> openState)
    {
        var names = events?.Names() ?? [];
        using var state = openState(names.Count > 0);
        JournalOwner.CheckFile(old.Path, state, isNew: events is null);
        JournalOwner.CheckNames(old.Path, names, state);
        var (journal, flushed) = (state.Mark.Journal, state.Mark.SequenceNr);
        var check = new RecoveryCheck(state.Mark, state.Place);
        foreach (var (number, _) in events?.Events(journal, after: flushed) ?? [])
            check.TryAdvance(number);
        var highest = events?.Highest(journal) ?? 0;
        if (!check.IsWhole(highest) && isSynced)
            throw check.TooOld(highest);
        if (JournalOwner.LacksEvents(HistoryText.Read(new HistoryFile(folder.Files.History).Load()), state, highest))
            throw Refusal("the journal or the state was lost, or is an older copy");
        return journal;
    }

    private void Copy(string journal, IJournalSnapshot? source)
    {
        // Events that the state holds are copied too: they may hold open promises.
        var events = source?.Events(journal, after: 0) ?? [];
        var trimmed = events.Select(one => one.SequenceNr - 1).FirstOrDefault(source?.Highest(journal) ?? 0);
        try
        {
            _new.Fill(journal, trimmed, events);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _new.Delete();
            throw Refusal(e.Message.TrimEnd('.'), e);
        }
    }

    private IOException Refusal(string reason, Exception? cause = null) => new(
        $"cannot change the journal to {_new.Word}: {reason}. The data folder keeps its journal. Start the node with "
        + $"kv.storage.journal = {old.Word}, and try again later",
        cause);
}
