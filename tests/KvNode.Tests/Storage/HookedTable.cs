using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Tests.Storage;

/// <summary>A real table, around whose lookups and commits a test can act.</summary>
internal sealed class HookedTable(IDirectTable table) : IDirectTable
{
    /// <summary>Gets the real lookup.</summary>
    public Func<Func<Entry?>, Entry?> AroundFind { get; set; } = find => find();

    /// <summary>Gets the entries of a commit, and the call that really applies them.</summary>
    public Action<IReadOnlyList<Entry>, Action> AroundApply { get; set; } = (_, apply) => apply();

    /// <summary>What every flush throws.</summary>
    public EntryTableException? FlushFault { get; set; }

    public string Id => table.Id;

    public string Place => table.Place;

    public IReadOnlyList<FlushMark> Marks => table.Marks;

    public JournalMark Mark => table.Mark;

    public Version Highest => table.Highest;

    public long Unflushed => table.Unflushed;

    public bool CanPurge => table.CanPurge;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public Entry? Find(Key key) => AroundFind(() => table.Find(key));

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr) =>
        AroundApply(entries, () => table.Apply(entries, sequenceNr));

    public long Flush() => FlushFault is { } fault ? throw fault : table.Flush();

    public void BeginJournal() => table.BeginJournal();

    public IEntryReader OpenReader() => table.OpenReader();

    public IEntryWriter OpenWriter() => table.OpenWriter();

    IDigestStore IEntryTable.OpenDigests() => table.OpenDigests();

    public void Dispose() => table.Dispose();
}
