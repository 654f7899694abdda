using KvNode.Storage.Tables;
using KvPlatform.Loops;

namespace KvNode.Storage.Errors;

/// <summary>A reader of a <see cref="MonitoredTable"/>.</summary>
internal sealed class MonitoredReader(IEntryReader reader, ReadErrors errors) : IEntryReader
{
    public Key? EndOfClientKeys => reader.EndOfClientKeys;

    public void Find(IReadOnlyList<Key> keys, Entry?[] found)
    {
        Loop.MustNotBlock("a read of the table");
        try
        {
            reader.Find(keys, found);
        }
        catch (Exception e) when (keys.Count > 0)
        {
            errors.Report(e, keys.Count == 1 ? new FailedLookup(keys[0]) : new FailedBatch([.. keys]));
            throw;
        }
    }

    public IEntryCursor Scan(Key from, Key? to) => Scan(from, to, needsValues: true);

    IEntryCursor IEntryReader.ScanHeaders(Key from, Key? to) => Scan(from, to, needsValues: false);

    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit)
    {
        try
        {
            return reader.ListExpired(after, now, limit, (key, error) => errors.Report(error, new FailedLookup(key)));
        }
        catch (Exception e)
        {
            errors.Report(e, new FailedSweep(after, now, limit));
            throw;
        }
    }

    public void Dispose() => reader.Dispose();

    private Cursor Scan(Key from, Key? to, bool needsValues)
    {
        Loop.MustNotBlock("a scan of the table");
        try
        {
            return new Cursor(ReopeningCursor.Scan(reader, from, to, needsValues), from, to, errors);
        }
        catch (Exception e)
        {
            errors.Report(e, new FailedScan(from, to));
            throw;
        }
    }

    private sealed class Cursor(ISeekingCursor rows, Key from, Key? to, ReadErrors errors) : ISeekingCursor
    {
        private Key _position = from;

        public Entry? Next()
        {
            try
            {
                var entry = rows.Next();
                _position = entry?.Key ?? _position;
                return entry;
            }
            catch (Exception e)
            {
                Report(e);
                throw;
            }
        }

        public void Seek(Key key)
        {
            _position = key;
            try
            {
                rows.Seek(key);
            }
            catch (Exception e)
            {
                Report(e);
                throw;
            }
        }

        public (int Count, Entry? Last) PassTombstones(int most, PartitionSet partitions)
        {
            try
            {
                var passed = rows.PassTombstones(most, partitions);
                _position = passed.Last?.Key ?? _position;
                return passed;
            }
            catch (Exception e)
            {
                Report(e);
                throw;
            }
        }

        public void Dispose() => rows.Dispose();

        private void Report(Exception error) => errors.Report(error, new FailedScan(_position, to));
    }
}
