namespace KvNode.Storage.Segments;

/// <summary>
/// Reads a journal's records, and decides what one that cannot be read means. If the index or a later record shows that
/// it was durable, that is damage. Otherwise a crash has torn it, and the journal ends before it.
/// </summary>
internal static class SegmentScan
{
    /// <param name="open">Opens a file by its number.</param>
    /// <returns>The records in the order of their events, which have no gaps.</returns>
    /// <exception cref="TableDamagedException">A durable event cannot be read.</exception>
    public static IEnumerable<StoredRecord> Of(SegmentIndex index, Func<int, ISegmentFile> open)
    {
        var extents = index.Extents;
        for (var i = 0; i < extents.Length; i++)
        {
            using var file = open(extents[i].File);
            var records = i + 1 < extents.Length
                ? OfClosed(file, extents[i], last: extents[i + 1].First - 1)
                : OfOpen(file, extents[i], index.Synced);
            foreach (var record in records)
                yield return record;
        }
    }

    private static IEnumerable<StoredRecord> OfClosed(ISegmentFile file, Extent extent, long last)
    {
        for (var (number, offset) = (extent.First, extent.Offset); number <= last; number++)
        {
            var record = Demand(file, extent, number, offset);
            yield return record;
            offset = record.Header.End;
        }
    }

    private static IEnumerable<StoredRecord> OfOpen(ISegmentFile file, Extent extent, long synced)
    {
        for (var (number, offset) = (extent.First, extent.Offset); ; number++)
        {
            var record = Read(file, extent, number, offset);
            if (record is null && number > synced && !IsVouchedFor(file, extent, number, offset))
                yield break;
            // Read it again: beside a running node, both records may have been written since the first attempt.
            record ??= Demand(file, extent, number, offset);
            yield return record;
            offset = record.Header.End;
        }
    }

    /// <summary>The unreadable record's length is unknown, so any later block may begin a record.</summary>
    private static bool IsVouchedFor(ISegmentFile file, Extent extent, long number, long offset)
    {
        var end = file.Length;
        for (var later = offset + RecordFormat.Block; later < end; later += RecordFormat.Block)
        {
            if (RecordFormat.Read(file, later, extent.Salt)?.Header.Synced >= number)
                return true;
        }

        return false;
    }

    private static StoredRecord? Read(ISegmentFile file, Extent extent, long number, long offset) =>
        RecordFormat.Read(file, offset, extent.Salt) is { } record && record.Header.Event == number ? record : null;

    private static StoredRecord Demand(ISegmentFile file, Extent extent, long number, long offset) =>
        Read(file, extent, number, offset) ?? throw new TableDamagedException(
            $"{file.Path} is damaged: event {number} was synced, but is not at byte {offset}. {Remedies.Restore}");
}
