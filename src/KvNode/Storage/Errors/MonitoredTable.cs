using KvNode.Storage.Tables;
using KvNode.Storage.Trees;
using KvPlatform.Loops;

namespace KvNode.Storage.Errors;

/// <summary>
/// Wraps the table of a running node, whatever its class, and reports each error of a read to the
/// <see cref="ReadErrors"/> before the caller gets it.
/// </summary>
internal class MonitoredTable(IEntryTable table, ReadErrors errors) : ForwardingTable(table)
{
    protected ReadErrors Errors => errors;

    /// <summary>The result is an <see cref="IDirectTable"/> if the table is one.</summary>
    public static MonitoredTable Of(IEntryTable table, ReadErrors errors)
    {
        table.ReportOwnReadsTo((key, error) => errors.Report(error, new FailedLookup(key)));
        return table is IDirectTable direct ? new Direct(direct, errors) : new MonitoredTable(table, errors);
    }

    public override IDigestStore OpenDigests() => new MonitoredDigests(Inner.OpenDigests(), errors);

    protected override IEntryReader Open(Func<IEntryReader> open)
    {
        Loop.MustNotBlock("a read of the table");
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
            Loop.MustNotBlock("a read of the table");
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

        public bool TryPeek(Key key, out Entry? entry) => _table.TryPeek(key, out entry);

        public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
        {
            Loop.MustNotBlock("a write to the table");
            _table.Apply(entries, sequenceNr);
        }

        public long Flush() => _table.Flush();

        public void BeginJournal() => _table.BeginJournal();
    }
}
