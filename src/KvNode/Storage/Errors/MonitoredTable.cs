using KvNode.Storage.Trees;

namespace KvNode.Storage.Errors;

/// <summary>
/// Wraps the table of a running node, whatever its class, and reports each error of a read to the
/// <see cref="ReadErrors"/> before the caller gets it.
/// </summary>
internal class MonitoredTable(IEntryTable table, ReadErrors errors) : IEntryTable
{
    public IEntryTable Inner => table;

    public string Id => table.Id;

    public string Place => table.Place;

    public IReadOnlyList<FlushMark> Marks => table.Marks;

    public TableSize Size => table.Size;

    public int LostRanges => table.LostRanges;

    public bool CanPurge => table.CanPurge;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public long CompactionBacklog => table.CompactionBacklog;

    protected ReadErrors Errors => errors;

    /// <summary>The result is an <see cref="IDirectTable"/> if the table is one.</summary>
    public static MonitoredTable Of(IEntryTable table, ReadErrors errors) =>
        table is IDirectTable direct ? new Direct(direct, errors) : new MonitoredTable(table, errors);

    public IEntryReader OpenReader() => Open(table.OpenReader);

    public IEntryReader OpenMainReader() => Open(table.OpenMainReader);

    public IEntryReader OpenScanner() => Open(table.OpenScanner);

    public IEntryWriter OpenWriter() => table.OpenWriter();

    public void ForgetLost() => table.ForgetLost();

    public void Reclaim(CancellationToken stop) => table.Reclaim(stop);

    public IDigestStore OpenDigests() => new MonitoredDigests(table.OpenDigests(), errors);

    public void Dispose() => table.Dispose();

    private MonitoredReader Open(Func<IEntryReader> open)
    {
        try
        {
            return new MonitoredReader(open(), errors);
        }
        catch (Exception e)
        {
            errors.Report(e, new FailedScan(DigestIndex.FirstKey, To: null));
            throw;
        }
    }

    private sealed class Direct(IDirectTable direct, ReadErrors errors) : MonitoredTable(direct, errors), IDirectTable
    {
        private readonly IDirectTable _table = direct;

        public JournalMark Mark => _table.Mark;

        public Version Highest => _table.Highest;

        public long Unflushed => _table.Unflushed;

        public Entry? Find(Key key)
        {
            try
            {
                return _table.Find(key);
            }
            catch (Exception e)
            {
                Errors.Report(e, new FailedLookup(key));
                throw;
            }
        }

        public void Apply(IReadOnlyList<Entry> entries, long sequenceNr) => _table.Apply(entries, sequenceNr);

        public long Flush() => _table.Flush();

        public void BeginJournal() => _table.BeginJournal();
    }
}
